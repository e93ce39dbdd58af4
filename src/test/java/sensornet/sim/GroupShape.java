package sensornet.sim;

import static sensornet.sim.Rng.mix;

import java.util.HashMap;
import java.util.Map;
import sensornet.model.ViewId;
import sensornet.replication.group.GroupView;

/** Reduces a group to two hashes. They cover relations and no numbers, so a long run can reach the same shape as a short one. */
final class GroupShape {
    private final Simulation sim;
    /** The last known tags, since a host that is down cannot be asked. */
    private final Map<SimHost, ViewId> tags = new HashMap<>();

    GroupShape(Simulation sim) {
        this.sim = sim;
    }

    void noteTag(SimPeer peer) {
        tags.put(peer.host(), peer.protocol().journal().tag());
    }

    /** Hashes how the journals relate to each other. Sums make the hash independent of which host has which journal. */
    long journals() {
        long group = 0;
        for (SimHost host : sim.hosts) {
            JournalModel journal = host.journal();
            boolean hasCutEntries = host.everHeld().cardinality() > journal.last();
            long own = bits(journal.committed() < journal.last(), host.hasHistory(), hasCutEntries);
            for (SimHost other : sim.hosts) {
                own += mix(relation(host, other));
            }
            group += mix(own);
        }
        return group;
    }

    private long relation(SimHost host, SimHost other) {
        JournalModel mine = host.journal();
        JournalModel theirs = other.journal();
        int common = commonPrefix(mine, theirs);
        return bits(tag(host).isAbove(tag(other)), mine.last() > theirs.last(), mine.last() > common, mine.committed() > common,
                mine.trimmed() > common);
    }

    private ViewId tag(SimHost host) {
        return host.running() ? host.peer().protocol().journal().tag() : tags.getOrDefault(host, ViewId.NONE);
    }

    private static int commonPrefix(JournalModel one, JournalModel other) {
        int length = 0;
        while (length < Math.min(one.last(), other.last()) && one.at(length + 1) == other.at(length + 1)) {
            length++;
        }
        return length;
    }

    /** Hashes what each peer is doing, and whom it can reach. */
    long roles() {
        long hash = 0;
        for (SimHost host : sim.hosts) {
            hash = mix(hash + bits(host.running(), host.paused(), host.diskHangs()));
            for (SimHost other : sim.hosts) {
                hash = mix(hash + bits(sim.net.carries(host, other)));
            }
            if (host.running()) {
                GroupView group = host.peer().group();
                hash = mix(hash + group.phase().ordinal());
                hash = mix(hash + (group.view() == null ? 0 : group.view().members().size()));
            }
        }
        return hash;
    }

    /** The leading 1 keeps the result from being 0, which {@link Rng#mix} would leave unchanged. */
    private static long bits(boolean... flags) {
        long bits = 1;
        for (boolean flag : flags) {
            bits = 2 * bits + (flag ? 1 : 0);
        }
        return bits;
    }
}
