package sensornet.replication.group;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import sensornet.base.BoundedMap;
import sensornet.model.Member;
import sensornet.replication.wire.Message;

/**
 * A leader calls for other groups as long as it leads: by broadcast, and less often at the seeds and at the addresses of earlier
 * members. Without broadcast, nothing else would find those after a partition (attack F28).
 *
 * <p>See "Partition merge" in docs/internals/protocol.md.
 */
final class Beacons implements ViewListener {
    private static final long BROADCAST_EVERY_MS = 1_000;
    private static final long CALL_EVERY_MS = 5_000;
    private static final int MAX_FORMER = 64;

    private final GroupView group;
    private final SelfDescription self;
    private long broadcastAt;
    private long callAt;
    /** By address. */
    private final Map<String, Member> former = BoundedMap.of(MAX_FORMER);

    Beacons(GroupView group, SelfDescription self) {
        this.group = group;
        this.self = self;
        group.addListener(this);
    }

    void onTick() {
        boolean belowQuorum = group.active() && !group.view().quorate(); // then a member that reaches enough peers has to find them
        if (!group.leading() && !belowQuorum) {
            return;
        }
        if (group.leading() && group.now() >= broadcastAt) {
            broadcastAt = group.now() + BROADCAST_EVERY_MS;
            group.broadcast(self.beacon());
        }
        if (group.now() >= callAt) {
            callAt = group.now() + CALL_EVERY_MS;
            Message.NewPeerRequest call = group.leading() ? self.beacon() : self.request();
            Set<Settings.Seed> absent = new LinkedHashSet<>(group.knownHosts());
            former.values().removeIf(m -> group.isRetired(m.id()));
            former.values().forEach(m -> absent.add(new Settings.Seed(m.host(), m.port())));
            group.view().members().forEach(m -> absent.remove(new Settings.Seed(m.host(), m.port())));
            absent.forEach(address -> group.sendTo(address.host(), address.port(), call));
            for (Settings.Seed seed : group.settings().seeds()) {
                group.sendTo(seed.host(), seed.port(), call);
            }
        }
    }

    @Override
    public void onInstalled() {
        broadcastAt = group.now();
        for (Member m : group.others()) {
            // The address that a host has left may pass to one of another group, which would refuse each call.
            former.values().removeIf(old -> old.id().equals(m.id()) || old.address().equals(m.address()));
            former.put(m.address(), m);
        }
    }
}
