package sensornet.replication.group;

import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.group.PeerEvents.ProbeResult;
import sensornet.replication.wire.Message;

/**
 * Deals with newcomers that have the id of a member. The member is asked first, and only its answer refuses the newcomer: the
 * id may come back before its death was noticed (power cut and a quick reboot, attack F20).
 *
 * <p>See "Duplicate peer ids" in docs/internals/protocol.md.
 */
final class TakenIds {
    private static final Logger LOG = LoggerFactory.getLogger(TakenIds.class);

    private final GroupView group;
    private final Suspicions suspicions;
    private final LostMembers lostMembers;
    private final RareWarnings warnings;
    /** Newcomers by the member that has their id and is being asked whether it still lives. */
    private final Map<Identity, Member> returning = BoundedMap.of(64);

    TakenIds(GroupView group, Suspicions suspicions, LostMembers lostMembers, RareWarnings warnings) {
        this.group = group;
        this.suspicions = suspicions;
        this.lostMembers = lostMembers;
        this.warnings = warnings;
    }

    boolean refusesAsOwn(Member newcomer) {
        if (!newcomer.id().equals(group.self().id())) {
            return false;
        }
        refuse(newcomer, group.self());
        return true;
    }

    /** Whether another incarnation in the view has that id; the newcomer waits until it has answered. */
    boolean asksMember(Member newcomer) {
        for (Member m : group.view().members()) {
            if (m.id().equals(newcomer.id()) && !m.identity().equals(newcomer.identity())
                    && !suspicions.contains(m.identity())) {
                returning.put(m.identity(), newcomer);
                group.send(newcomer, new Message.Wait());
                group.probe(m);
                return true;
            }
        }
        return false;
    }

    private void refuse(Member newcomer, Member holder) {
        group.count("refused_id_in_use");
        if (warnings.allows(group.now())) {
            LOG.warn("Refused {} at {}: its id is taken by the peer at {}", newcomer.id(), newcomer.address(),
                    holder.address());
        }
        group.send(newcomer, new Message.Refused("peer id " + newcomer.id() + " is already in use by the live peer at "
                + holder.address() + "; start this one with another --peer-id"));
    }

    void onProbe(Identity peer, ProbeResult result) {
        Member newcomer = returning.remove(peer);
        if (newcomer == null || !group.leading() || !group.view().contains(peer)) {
            return;
        }
        if (result == ProbeResult.ALIVE) {
            refuse(newcomer, group.view().member(peer));
        } else if (result == ProbeResult.KILLED) {
            lostMembers.suspect(peer, Failure.RESTARTED);
        }
    }
}
