package sensornet.replication.group;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Report;
import sensornet.replication.journal.JournalOrder;

/**
 * The peers that a {@link Round} invites to its view, and how far each of them is. Their reports decide whether they are a
 * quorum, and whose journal is the best.
 *
 * <p>See "View change" and "Quorum and data loss" in docs/internals/protocol.md.
 */
final class Attendance {
    enum State { ASKED, REPORTED, LEVELLING, LEVEL, OUT }

    /** One of them. */
    static final class Invited {
        final Member member;
        State state = State.ASKED;
        Report report;
        long deadline;
        long repeatAt;
        /** When it was first asked for its promise, or to become level. */
        long askedAt;

        private Invited(Member member) {
            this.member = member;
        }

        /** It has done its part for now. */
        boolean isWaiting() {
            return state == State.REPORTED || state == State.LEVEL;
        }

        boolean isAwaited() {
            return state == State.ASKED || state == State.LEVELLING;
        }
    }

    private final GroupView group;
    /** The coordinator itself comes first. */
    private final Map<Identity, Invited> invited = new LinkedHashMap<>();

    Attendance(GroupView group, Collection<Member> others) {
        this.group = group;
        invited.put(group.me(), new Invited(group.self()));
        for (Member m : others) {
            invited.computeIfAbsent(m.identity(), i -> new Invited(m));
        }
    }

    List<Invited> all() {
        return List.copyOf(invited.values());
    }

    /** Null if that peer is not invited. */
    Invited of(Identity peer) {
        return invited.get(peer);
    }

    List<Invited> in() {
        return invited.values().stream().filter(p -> p.state != State.OUT).toList();
    }

    boolean none(State state) {
        return invited.values().stream().noneMatch(p -> p.state == state);
    }

    /** Those that are in, as a view lists them. */
    List<Member> members() {
        return in().stream().map(p -> p.member).sorted(Comparator.comparing(Member::id, group.settings().priority())
                .thenComparing(Member::identity)).toList();
    }

    /**
     * Peers with history count. Peers without history count only if no peer here has a full one (first start): N peers that lost
     * their data must not outvote the record (attack F4).
     */
    boolean quorate() {
        return in().stream().filter(this::counts).count() >= group.settings().options().quorum();
    }

    private boolean counts(Invited p) {
        return p.report.history() != History.NONE || in().stream().noneMatch(o -> o.report.history() == History.FULL);
    }

    /**
     * With a quorum every report that counts competes: the latest tag has every row that any quorum ever committed. Without one,
     * only the members of the view that this round continues compete. A newcomer's journal was cut to a prefix before it was
     * admitted; if it was not, it must not win by a tag of its own.
     */
    private boolean competes(Invited p) {
        return group.settings().options().quorum() > 1 ? counts(p) : p.member.identity().equals(group.me())
                || group.view() != null && group.view().contains(p.member.identity());
    }

    /** The peer whose journal the others copy. */
    Invited best() {
        Invited best = null;
        for (Invited p : in()) { // the coordinator comes first: it wins a tie
            if (competes(p) && (best == null
                    || JournalOrder.compareInRound(p.report.standing(), best.report.standing()) > 0)) {
                best = p;
            }
        }
        return best;
    }
}
