package sensornet.replication.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import sensornet.base.BoundedMap;
import sensornet.base.Counters;
import sensornet.base.RateLimitedLog;
import sensornet.model.Member;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;
import sensornet.replication.wire.WireException;

/**
 * Decides which datagrams are worth handling: anybody can send one. Pure except for its counters. Not thread-safe.
 *
 * <p>A datagram makes this peer dial the address in it. So a datagram that names another host than its source is ignored:
 * otherwise a forged one could make a whole group dial a third party.
 */
final class DatagramFilter {
    /** Datagrams a second from one socket; a peer that searches sends four. */
    static final int MAX_PER_SOURCE = 50;
    /** Datagrams a second from all sockets: a sender can use many ports. */
    static final int MAX_ALL = 4_000;
    /** New senders a second from one address: each of them costs a dial. */
    static final int MAX_STRANGERS = 8;
    /** New senders a second from all addresses: somebody who forges one address can forge many. */
    static final int MAX_ALL_STRANGERS = 32;
    private static final int MAX_SOURCES = 1_024;
    private static final int MAX_KNOWN = 1_024;
    private static final long WINDOW_NANOS = 1_000_000_000L;

    private final String group;
    private final Member self;
    private final Counters counters;
    private final RateLimitedLog log;
    private final Map<InetSocketAddress, int[]> sources = new LinkedHashMap<>();
    /** Senders that were let through and cost no further dial; the one that was silent for longest is forgotten first. */
    private final Map<Member, Boolean> known = BoundedMap.lru(MAX_KNOWN);
    private final Map<InetAddress, int[]> strangers = new HashMap<>();
    private long window;
    private int all;
    private int allStrangers;

    DatagramFilter(String group, Member self, Counters counters, RateLimitedLog log) {
        this.group = group;
        this.self = self;
        this.counters = counters;
        this.log = log;
    }

    /**
     * The request or question in it; null if there is none, or if it is not for this peer.
     *
     * @param now {@link System#nanoTime}
     */
    Message accept(byte[] bytes, int length, InetSocketAddress source, long now) {
        if (tooMany(source, now)) {
            return ignored("datagram_flood", source, "too many in one second");
        }
        Message message;
        try {
            message = Codec.decode(bytes, 0, length > 0 && bytes[length - 1] == '\n' ? length - 1 : length);
        } catch (WireException e) {
            return ignored("datagram_undecodable", source, e.getMessage());
        }
        if (message instanceof Message.WhoIsThere question) {
            boolean ours = question.group().equals(group) && question.version() == Message.VERSION;
            if (!ours) {
                counters.count("datagram_foreign_question");
            }
            return ours ? question : null;
        }
        if (!(message instanceof Message.NewPeerRequest request)) {
            return ignored("datagram_unexpected", source, "neither NEW_PEER_REQUEST nor WHO_IS_THERE");
        }
        if (request.from().identity().equals(self.identity())) {
            return null; // a broadcast also reaches its sender: not worth counting
        }
        if (!request.group().equals(group)) {
            counters.count("datagram_foreign_group"); // several groups on one network are normal
            log.debug("datagram_foreign_group", "ignored a datagram of group '" + request.group() + "'");
            return null;
        }
        if (request.version() < Message.VERSION || request.version() > Message.WITH_FURTHER) {
            return ignored("datagram_foreign_version", source, "version " + request.version()
                    + " of the protocol, this peer speaks versions " + Message.VERSION + " and " + Message.WITH_FURTHER);
        }
        if (!plausible(request.from(), source)) {
            return ignored("datagram_forged", source, "it claims to come from " + request.from().address());
        }
        if (isStrangerTooMany(request.from(), source.getAddress())) {
            return ignored("datagram_strangers", source, "too many new senders in one second");
        }
        return request;
    }

    private boolean isStrangerTooMany(Member from, InetAddress address) {
        if (known.get(from) != null) {
            return false;
        }
        if (allStrangers >= MAX_ALL_STRANGERS || strangers.computeIfAbsent(address, a -> new int[1])[0] >= MAX_STRANGERS) {
            return true;
        }
        strangers.get(address)[0]++;
        allStrangers++;
        known.put(from, true);
        return false;
    }

    private static boolean plausible(Member from, InetSocketAddress source) {
        boolean port = from.port() > 0 && from.port() <= 65_535;
        String address = source.getAddress().getHostAddress();
        // Only this host can send from loopback, and others may reach it at another of its addresses.
        return port && (from.host().equals(address) || source.getAddress().isLoopbackAddress());
    }

    private boolean tooMany(InetSocketAddress source, long now) {
        if (sources.isEmpty() || now - window > WINDOW_NANOS) {
            window = now;
            all = 0;
            allStrangers = 0;
            strangers.clear();
            sources.clear();
        } else if (sources.size() >= MAX_SOURCES) {
            sources.clear(); // the bound on all still holds
        }
        return ++sources.computeIfAbsent(source, s -> new int[1])[0] > MAX_PER_SOURCE || ++all > MAX_ALL;
    }

    private Message ignored(String reason, InetSocketAddress source, String why) {
        counters.count(reason);
        log.info(reason, "ignored a datagram from " + source.getAddress().getHostAddress() + ": " + why);
        return null;
    }
}
