package sensornet.replication.group;

import java.util.Map;
import sensornet.base.BoundedMap;

/**
 * Peers that are ignored for a while because they wasted the time of others. Each further time is twice as long, up to a limit.
 * A peer that has given no cause for longer than the longest time starts anew. At most 64 peers, the oldest out; guarded by the
 * GroupView monitor.
 *
 * <p>See "Admission backoff" in docs/internals/protocol.md.
 */
final class Shunned {
    private static final int MAX_PEERS = 64;

    /** @param worst the longest first time that it has given cause for */
    private record Spell(long worst, long length, long until) {
    }

    private final int maxFactor;
    private final Map<String, Spell> spells = BoundedMap.of(MAX_PEERS);

    /** @param maxFactor the longest time, in times of the first */
    Shunned(int maxFactor) {
        this.maxFactor = maxFactor;
    }

    /**
     * @param firstMs how long the first time
     * @return whether it is the first time
     */
    boolean add(String peer, long firstMs, long now) {
        Spell before = spells.remove(peer);
        if (before == null || now > before.until + maxFactor * Math.max(firstMs, before.worst)) {
            spells.put(peer, new Spell(firstMs, firstMs, now + firstMs));
            return true;
        }
        // A small cause after a great one makes nothing shorter: otherwise a peer could take turns.
        long length = Math.max(Math.max(firstMs, before.length), Math.min(2 * before.length, maxFactor * firstMs));
        spells.put(peer, new Spell(Math.max(firstMs, before.worst), length, now + length));
        return false;
    }

    boolean contains(String peer, long now) {
        Spell spell = spells.get(peer);
        return spell != null && now < spell.until;
    }

    void forget(String peer) {
        spells.remove(peer);
    }
}
