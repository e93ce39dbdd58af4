package sensornet.mdns;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.group.GroupView;
import sensornet.group.ViewListener;
import sensornet.model.Member;

/** Answers for {@code GROUP.local} when {@link AnswerTurn} says so. One thread owns the socket; the view's listener only wakes it. */
public final class GroupName implements ViewListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupName.class);
    private static final InetSocketAddress MDNS = new InetSocketAddress("224.0.0.251", 5353);
    private static final int MAX_PACKET = 9_000;
    private static final int MAX_ONE_SHOTS = 16;
    /** How soon a changed address is noticed without a new view, and a failed socket is opened again. */
    private static final long CHECK_MS = 5_000;

    /** A simple resolver, which asks from another port than 5353 and hears only what is sent to it. */
    private record OneShot(InetSocketAddress from, DnsPacket.Question question) {
    }

    private final String name;
    private final GroupView group;
    private final Supplier<InetAddress> address;
    private final Selector selector = Selector.open();
    /** This peer's rank in a view that the thread has not seen yet. */
    private final AtomicReference<Integer> newRank = new AtomicReference<>();
    private final AnswerTurn turn = new AnswerTurn();
    private final Map<OneShot, Boolean> oneShots = BoundedMap.of(MAX_ONE_SHOTS);
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, 1, Duration.ofHours(1));
    private int rank = -1;
    private volatile boolean closed;

    private GroupName(String name, GroupView group, Supplier<InetAddress> address) throws IOException {
        this.name = name;
        this.group = group;
        this.address = address;
    }

    /** The host name of a group. */
    public static String of(String group) {
        return group + ".local";
    }

    /** Call it before the first view. */
    public static GroupName start(String groupName, GroupView group, Supplier<InetAddress> address) throws IOException {
        GroupName responder = new GroupName(of(groupName), group, address);
        synchronized (group) {
            group.addListener(responder);
        }
        Threads.start("mdns", responder::run);
        return responder;
    }

    @Override
    public void onInstalled() {
        List<Member> followers = group.view().without(group.view().leader());
        wake(1 + followers.stream().map(Member::identity).toList().indexOf(group.me())); // the leader is not among them: 0
    }

    @Override
    public void onDissolved() {
        wake(-1);
    }

    private void wake(int rankNow) {
        newRank.set(rankNow);
        if (!closed) {
            selector.wakeup();
        }
    }

    private void run() {
        try (selector) {
            while (!closed) {
                InetAddress own = address.get();
                try (DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET)) {
                    join(channel, own);
                    serve(channel, own);
                } catch (IOException e) {
                    limitedLog.warn("mdns", "--mdns: cannot answer for " + name + " on " + own.getHostAddress() + " (" + e.getMessage()
                            + "); this peer keeps trying, and another member answers if it can");
                    Threads.sleep(CHECK_MS);
                }
            }
        } catch (IOException e) {
            LOG.debug("closing the selector", e);
        }
    }

    private void join(DatagramChannel channel, InetAddress own) throws IOException {
        NetworkInterface link = NetworkInterface.getByInetAddress(own.isLoopbackAddress() ? InetAddress.getLoopbackAddress() : own);
        if (link == null || !(own instanceof Inet4Address)) {
            throw new IOException("--bind needs an IPv4 address of an interface");
        }
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, true); // Avahi has the port too
        channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, link);
        channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 255);
        // On Linux, this address keeps out unicast from other networks, and leaves Avahi's unicast to Avahi.
        channel.bind(System.getProperty("os.name").startsWith("Windows") ? new InetSocketAddress(MDNS.getPort()) : MDNS);
        channel.join(MDNS.getAddress(), link);
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        LOG.info("This peer is one of those that answer for {}", name);
    }

    /** Until the peer has another address. */
    private void serve(DatagramChannel channel, InetAddress own) throws IOException {
        ByteBuffer packet = ByteBuffer.allocate(MAX_PACKET);
        turn.onView(rank, now());
        while (!closed && own.equals(address.get())) {
            Integer changed = newRank.getAndSet(null);
            if (changed != null) {
                rank = changed;
                turn.onView(rank, now());
            }
            InetSocketAddress from = (InetSocketAddress) channel.receive(packet.clear());
            if (from != null) {
                hear(from, DnsPacket.read(packet.flip(), name), own);
            }
            if (turn.takeTurn(now())) {
                answer(channel, own);
            }
            if (from == null) {
                selector.select(turn.due() == AnswerTurn.NEVER ? CHECK_MS : Math.max(1, turn.due() - now()));
                selector.selectedKeys().clear();
            }
        }
    }

    private void hear(InetSocketAddress from, DnsPacket packet, InetAddress own) {
        if (packet instanceof DnsPacket.Question question) {
            turn.onQuestion(now());
            if (from.getPort() != MDNS.getPort()) {
                oneShots.put(new OneShot(from, question), true);
            }
        } else if (packet instanceof DnsPacket.Answer && !from.getAddress().equals(own)) {
            turn.onAnswerOfAnother();
            if (turn.due() == AnswerTurn.NEVER) {
                oneShots.clear();
            }
        }
    }

    /** By multicast in any case: that tells the other members to keep quiet. */
    private void answer(DatagramChannel channel, InetAddress own) throws IOException {
        channel.send(ByteBuffer.wrap(DnsPacket.answer(name, own.getAddress(), null)), MDNS);
        for (OneShot asker : oneShots.keySet()) {
            try {
                channel.send(ByteBuffer.wrap(DnsPacket.answer(name, own.getAddress(), asker.question())), asker.from());
            } catch (IOException e) {
                LOG.debug("answering {}: {}", asker.from(), e.toString());
            }
        }
        oneShots.clear();
    }

    private static long now() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            selector.wakeup();
        }
    }
}
