package sensornet.group;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Run;
import sensornet.model.View;
import sensornet.model.WireVersion;

/**
 * Lets peers of different releases work together. Peers of version 1 cannot read further quantities. While one of them is in the
 * view, this peer submits its readings without them. Once its record holds one, this peer is in no view with such a peer.
 * Everything follows from the member list: {@link Identity#version}.
 *
 * <p>See "Versions" in docs/protocol.md.
 */
public final class Releases implements ViewListener {
    private static final Logger LOG = LoggerFactory.getLogger(Releases.class);
    /** After it has left the view, a peer is waited for: it may only be starting again, in either release. */
    private static final long RETURNS_WITHIN_MS = 60_000;
    private static final long WARN_EVERY_MS = 600_000;

    private final GroupView group;
    /** Peers of version 1 by id, and until when this one is considerate of them. */
    private final Map<String, Long> limited = BoundedMap.of(GroupView.MAX_MEMBERS);
    /** Who was named in the log as holding the group back. */
    private String told = "";
    private boolean cutting;
    /** The own readings up to this one are counted. */
    private long countedUpTo;
    private final RareWarnings warnings = new RareWarnings(WARN_EVERY_MS);

    Releases(GroupView group) {
        this.group = group;
        Identity lastLeader = group.journal().tag().leader();
        boolean wasAPeer = !group.journal().tag().isNone() && !lastLeader.isStandIn();
        if (wasAPeer && !lastLeader.id().equals(group.self().id()) && !lastLeader.reads(WireVersion.FURTHER)) {
            limited.put(lastLeader.id(), Long.MAX_VALUE); // if the upgrade begins here, and this peer is alone for a moment
        }
        group.addListener(this);
    }

    /** The lowest version of the wire format in which this peer's record can be read. */
    int version() {
        return group.journal().version();
    }

    /** Whether that peer could not read what this one sends: then neither listens to the other. */
    public boolean cannotRead(Identity other) {
        return !other.reads(version());
    }

    /** Whether this peer would have to leave that view at once: another member could not read its record. */
    boolean forbid(View view) {
        return view.without(group.me()).stream().anyMatch(m -> cannotRead(m.identity()));
    }

    /**
     * Whether that peer and this one have to stay in different groups until somebody is upgraded. If so, the log says who.
     *
     * @param version the lowest in which the other one's record can be read
     */
    boolean keepApart(Member other, int version) {
        boolean unreadable = version > WireVersion.FIRST && !limitedMembers().isEmpty();
        if (!unreadable && !cannotRead(other.identity())) {
            return false;
        }
        group.count("kept_apart");
        if (warnings.allows(group.now())) {
            LOG.warn("Not in one group with {} at {}: {} an earlier release, which cannot read what {} has recorded (further "
                            + "quantities, or a record with --keep-for). Both sides record on, and become one group after the upgrade", other.id(), other.address(),
                    unreadable ? limitedMembers() + " in this group run" : "it runs", unreadable ? other.id() : "this group");
        }
        return true;
    }

    private List<String> limitedMembers() {
        return group.others().stream().filter(m -> !m.identity().reads(WireVersion.FURTHER)).map(Member::id).toList();
    }

    /** Whether every member takes a reading whose predecessor is lost. */
    public boolean allKnowGaps() {
        return limitedMembers().isEmpty();
    }

    /** Own readings as the group can read them now: without further quantities if a peer of version 1 is there. */
    public Run readable(Run own) {
        boolean cut = isHeldBack() && own.hasFurther();
        if (cut && !cutting) {
            LOG.warn("Further quantities of this peer's sensors are not recorded for now: {} an earlier release, which cannot read "
                    + "them", limited.keySet() + (limitedMembers().isEmpty() ? " ran, up to a minute ago," : " run"));
        } else if (cutting && !isHeldBack()) {
            LOG.info("Further quantities are recorded from now on");
        }
        cutting = isHeldBack() && (cutting || cut);
        if (!cut) {
            return own;
        }
        if (own.lastN() > countedUpTo) {
            int readings = own.from(Math.max(own.firstN(), countedUpTo + 1)).withFurther();
            for (int i = 0; i < readings; i++) {
                group.count("further_not_recorded");
            }
            countedUpTo = own.lastN();
        }
        return own.withoutFurther();
    }

    /** Not if the record holds further quantities already: then such a peer is not let in, and there is nothing to wait for. */
    private boolean isHeldBack() {
        if (limited.isEmpty() || version() >= WireVersion.FURTHER) {
            return false;
        }
        limited.values().removeIf(until -> group.now() >= until);
        return !limited.isEmpty();
    }

    @Override
    public void onInstalled() {
        limited.replaceAll((id, until) -> Math.min(until, group.now() + RETURNS_WITHIN_MS));
        for (Member m : group.others()) {
            limited.remove(m.id());
            if (!m.identity().reads(WireVersion.FURTHER)) {
                limited.put(m.id(), Long.MAX_VALUE);
            }
        }
        String now = limitedMembers().stream().sorted().collect(Collectors.joining(", "));
        if (!now.isEmpty() && !now.equals(told)) {
            LOG.info("The group can record temperature, humidity and pressure only, until these peers run this release, too: {}", now);
            told = now;
        } else if (!told.isEmpty() && limited.isEmpty()) {
            LOG.info("The group can record further quantities now: every peer runs a release that reads them");
            told = "";
        }
    }
}
