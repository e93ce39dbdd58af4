package sensornet.http.mdns;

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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.model.Member;
import sensornet.replication.group.GroupView;
import sensornet.replication.group.ViewListener;

/**
 * The mDNS responder for {@code GROUP.local}, or for the name that {@link NameClaim} picks after a conflict. {@link ResponseScheduler}
 * decides when to answer. One thread owns the socket; the view callbacks only wake that thread.
 */
public final class GroupName implements ViewListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupName.class);
    private static final InetSocketAddress MDNS = new InetSocketAddress("224.0.0.251", 5353);
    private static final int MAX_PACKET = 9_000;
    private static final int MAX_ONE_SHOTS = 16;
    /** The interval for checking whether this host's address has changed, and for reopening a failed socket. */
    private static final long CHECK_MS = 5_000;

    /** A query from a simple resolver, which does not use port 5353 and so needs a unicast answer. */
    private record OneShot(InetSocketAddress from, DnsPacket.Question question) {
    }

    private final List<String> marks;
    private final Consumer<KeptName> onRenamed;
    private final NameClaim claim = new NameClaim();
    private final GroupView group;
    private final Supplier<InetAddress> address;
    private final Selector selector = Selector.open();
    /** This peer's position in a new membership view (0 for the leader, -1 without a view), or null once the mDNS thread has taken it. */
    private final AtomicReference<Integer> newRank = new AtomicReference<>();
    private final ResponseScheduler scheduler = new ResponseScheduler();
    private final Map<OneShot, Boolean> oneShots = BoundedMap.of(MAX_ONE_SHOTS);
    private final RateLimitedLog limitedLog = new RateLimitedLog(LOG, 1, Duration.ofHours(1));
    private int rank = -1;
    /** The addresses of the last view's other members. */
    private volatile List<String> members = List.of();
    /** The name that this host is probing for or already holds. */
    private KeptName wanted;
    /** The name that this host last claimed successfully; initially {@code GROUP.local}. */
    private volatile KeptName held;
    private volatile boolean closed;

    private GroupName(KeptName name, GroupView group, Supplier<InetAddress> address, List<String> marks, Consumer<KeptName> onRenamed)
            throws IOException {
        this.wanted = name;
        this.held = KeptName.plain(name.group());
        this.marks = List.copyOf(marks);
        this.onRenamed = onRenamed;
        this.group = group;
        this.address = address;
    }

    /** Returns the group's default host name, {@code GROUP.local}. */
    public static String of(String group) {
        return KeptName.plain(group).name();
    }

    /** Returns the mDNS name saved in the data directory after a conflict, or else {@code GROUP.local}. */
    public static String kept(Path directory, String group) {
        return KeptName.read(directory, group).name();
    }

    /**
     * Starts the responder. Call this before the first view is installed.
     *
     * @param marks the tags by which the group's hosts recognize each other without a common view; this host sends the first tag
     * @param directory where the name chosen after a conflict is saved
     * @param onRenamed called with the new name when the name changes
     */
    public static GroupName start(GroupView group, Supplier<InetAddress> address, List<String> marks, Path directory,
            Consumer<String> onRenamed) throws IOException {
        return new GroupName(KeptName.read(directory, group.settings().group()), group, address, marks, name -> {
            name.write(directory);
            onRenamed.accept(name.name());
        }).begin();
    }

    private GroupName begin() {
        synchronized (group) {
            group.addListener(this);
        }
        Threads.start("mdns", this::run);
        return this;
    }

    /** Returns a one-line warning if a conflict has forced the group to use another name. Thread-safe. */
    public Optional<String> conflict() {
        KeptName now = held;
        return now.number() == 1 ? Optional.empty() : Optional.of("The name " + of(now.group()) + " was taken by " + now.rival()
                + ", which is not in this group, so the page is at " + now.name() + ". For a name of your own, choose another --group");
    }

    @Override
    public void onInstalled() {
        members = group.view().without(group.me()).stream().map(Member::host).toList();
        List<Member> followers = group.view().without(group.view().leader());
        wake(1 + followers.stream().map(Member::identity).toList().indexOf(group.me())); // The leader is not in the list, so its rank is 0.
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
                    limitedLog.warn("mdns", "--mdns: cannot answer for " + wanted.name() + " on " + own.getHostAddress() + " ("
                            + e.getMessage() + "); this peer keeps trying, and another member answers if it can");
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
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, true); // Avahi binds the same port.
        channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, link);
        channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 255);
        // On Linux, binding to the multicast address blocks unicast from other networks, and does not steal Avahi's unicast packets.
        channel.bind(System.getProperty("os.name").startsWith("Windows") ? new InetSocketAddress(MDNS.getPort()) : MDNS);
        channel.join(MDNS.getAddress(), link);
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    }

    /** Handles mDNS traffic until this host's address changes or the responder is closed. */
    private void serve(DatagramChannel channel, InetAddress own) throws IOException {
        ByteBuffer packet = ByteBuffer.allocate(MAX_PACKET);
        Claimant self = new Claimant(ByteBuffer.wrap(own.getAddress()).getInt(), marks.get(0));
        claim.probe(wanted.number(), now());
        while (!closed && own.equals(address.get())) {
            applyViewChange();
            InetSocketAddress from = (InetSocketAddress) channel.receive(packet.clear());
            if (from != null) {
                onPacket(from, DnsPacket.read(packet.flip(), wanted.name()), self);
            }
            sendDue(channel, self);
            if (from == null) {
                long due = Math.min(scheduler.due(), rank < 0 ? ResponseScheduler.NEVER : claim.due());
                selector.select(due == ResponseScheduler.NEVER ? CHECK_MS : Math.max(1, due - now()));
                selector.selectedKeys().clear();
            }
        }
    }

    private void applyViewChange() {
        Integer changed = newRank.getAndSet(null);
        if (changed != null) {
            rank = changed;
            scheduler.onView(rank, now());
            // If the host that took GROUP.local turns out to be a member, go back to that name. The host only looked like an outsider
            // because it had no group key yet.
            if (members.contains(wanted.rival())) {
                wanted = KeptName.plain(wanted.group());
                claim.probe(wanted.number(), now());
            }
        }
    }

    /** Sends any probe or answer that is due. Probing waits for a view, which is needed to distinguish members from other hosts. */
    private void sendDue(DatagramChannel channel, Claimant self) throws IOException {
        NameClaim.Step step = rank < 0 ? NameClaim.Step.NOTHING : claim.step(now());
        if (step == NameClaim.Step.PROBE) {
            channel.send(ByteBuffer.wrap(DnsPacket.probe(wanted.name(), self)), MDNS);
        } else if (step == NameClaim.Step.ANNOUNCE) {
            if (!wanted.equals(held)) {
                held = wanted;
                onRenamed.accept(held);
                conflict().ifPresent(line -> limitedLog.warn("conflict", line));
            }
            limitedLog.info(held.name(), "This peer is one of those that answer for " + held.name());
            scheduler.onView(rank, now());
        }
        if (scheduler.takeTurn(now()) && claim.isHeld()) {
            answer(channel, self);
        }
    }

    private void onPacket(InetSocketAddress from, DnsPacket packet, Claimant self) {
        if (packet instanceof DnsPacket.Question question) {
            scheduler.onQuestion(now());
            if (from.getPort() != MDNS.getPort()) {
                oneShots.put(new OneShot(from, question), true);
            }
        } else if (packet instanceof DnsPacket.Probe probe && isStranger(probe.from(), self)) {
            claim.onStrangersProbe(self, probe.from(), now());
            scheduler.onProbe(now());
        } else if (packet instanceof DnsPacket.Answer answer && from.getPort() == MDNS.getPort()) {
            onAnswer(answer.from(), self);
        }
    }

    private void onAnswer(Claimant other, Claimant self) {
        if (isStranger(other, self)) {
            claim.onStrangersAnswer(now());
            if (claim.number() != wanted.number()) {
                wanted = new KeptName(wanted.group(), claim.number(), wanted.number() == 1 ? other.host() : wanted.rival());
                oneShots.clear();
            }
        } else if (other.address() != self.address()) {
            scheduler.onMemberAnswer();
            if (scheduler.due() == ResponseScheduler.NEVER) {
                oneShots.clear();
            }
        }
    }

    /** Returns whether the claimant is outside the group. A claim for this host's own address never conflicts, whoever sends it. */
    private boolean isStranger(Claimant other, Claimant self) {
        return other.address() != self.address() && !marks.contains(other.mark()) && !members.contains(other.host());
    }

    /**
     * Multicasts the answer, and sends a copy to each client that needs a unicast reply. The multicast is always sent, so that the other
     * members see it and cancel their own answers.
     */
    private void answer(DatagramChannel channel, Claimant self) throws IOException {
        channel.send(ByteBuffer.wrap(DnsPacket.answer(held.name(), self)), MDNS);
        for (OneShot asker : oneShots.keySet()) {
            try {
                channel.send(ByteBuffer.wrap(DnsPacket.unicastAnswer(held.name(), self, asker.question())), asker.from());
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
