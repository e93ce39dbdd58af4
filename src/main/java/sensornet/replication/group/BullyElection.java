package sensornet.replication.group;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.View;
import sensornet.replication.wire.Message;

/**
 * The bully algorithm (Garcia-Molina 1982) for who coordinates the round after a leader was lost: ask all higher
 * members; the highest that answers takes over; a peer that hears of no higher one coordinates. Three things are added:
 * leadership is sticky (a higher peer that still hears the leader says so instead of OK), one OK that leads to
 * nothing is believed once only (the highest peer may reach too few, attack F15c), and the highest member is asked first:
 * if everybody asked all higher ones at once, fifty peers would dial each other a thousand times.
 *
 * <p>See "Leader election" in docs/internals/protocol.md.
 */
final class BullyElection implements ViewListener {
    private enum State { IDLE, ASKING, WAITING }

    private final GroupView group;
    private final SelfDescription self;
    private final Suspicions suspicions;
    private final NextMembers nextMembers;
    private final Round round;

    /** Electors that are answered when it is known whether the leader lives; the value is their question. */
    private final Map<Identity, Message.Election> electors = new LinkedHashMap<>();

    private State state = State.IDLE;
    /** Numbers the elections of this peer; answers to earlier ones do not count. */
    private long number;
    /** Higher members that have not answered yet, the highest first. */
    private final Map<Identity, Member> asked = new LinkedHashMap<>();
    /** Whether the question went to all of them, and not only to the highest. */
    private boolean allAsked;
    private Identity okGiver;
    private boolean fruitless;
    private long deadline;

    BullyElection(GroupView group, SelfDescription self, Suspicions suspicions, NextMembers nextMembers, Round round) {
        this.group = group;
        this.self = self;
        this.suspicions = suspicions;
        this.nextMembers = nextMembers;
        this.round = round;
        group.addListener(this);
    }

    // ---- asking

    /** The leader is lost, or the coordinator of a round. */
    void elect(String reason) {
        if (group.phase() == Phase.LEFT || group.view() == null || round.underWay()) {
            return;
        }
        asked.clear();
        okGiver = null;
        allAsked = false;
        number++;
        group.view().members().stream().sorted(Comparator.comparing(Member::id, group.settings().priority().reversed()))
                .filter(m -> group.outranks(m.id(), group.self().id()) && !suspicions.contains(m.identity())
                        && !m.identity().equals(group.view().leader()))
                .forEach(m -> asked.put(m.identity(), m));
        if (asked.isEmpty() || fruitless) {
            coordinate(reason);
            return;
        }
        round.abandon();
        group.enter(Phase.ELECTING, reason);
        state = State.ASKING;
        deadline = group.now() + group.settings().electionTimeoutMs();
        ask();
    }

    private void ask() {
        for (Member m : asked.values()) {
            group.send(m, new Message.Election(group.self().id(), group.view().id(), number));
            if (!allAsked) {
                return;
            }
        }
    }

    private void askAll() {
        if (!allAsked) {
            allAsked = true;
            ask();
        }
    }

    private void coordinate(String reason) {
        state = State.IDLE;
        okGiver = null;
        round.startWith(List.of(), reason);
    }

    void onOk(Member from, Message.Ok m) {
        if (state == State.ASKING && m.round() == number && asked.containsKey(from.identity())) {
            state = State.WAITING;
            okGiver = from.identity();
            deadline = group.now() + group.settings().electionTimeoutMs();
        }
    }

    void onLeaderAlive(Member from, Message.LeaderAlive m) {
        if (state == State.ASKING && m.round() == number && asked.remove(from.identity()) != null) {
            if (asked.isEmpty()) {
                coordinate("all higher peers refused");
            } else {
                askAll();
            }
        }
    }

    /** A member of the view is gone, and no round is under way. */
    void onGone(Identity peer, String reason) {
        if (peer.equals(group.view().leader()) || peer.equals(okGiver)) {
            elect(reason);
        } else if (state == State.ASKING && asked.remove(peer) != null) {
            if (asked.isEmpty()) {
                coordinate("nobody higher is left to answer"); // a death is an answer (F15b)
            } else {
                ask();
            }
        }
    }

    void onTick() {
        if (state == State.ASKING && group.now() >= deadline - group.settings().electionTimeoutMs() * 7 / 8) {
            askAll();
        }
        if (state == State.IDLE || group.now() < deadline) {
            return;
        }
        fruitless |= state == State.WAITING;
        coordinate(state == State.WAITING ? "no COORDINATOR after an OK" : "nobody higher answered");
    }

    /** A link stands again: what was asked over it may be lost. */
    void onLinkRestored(Identity peer) {
        if (state == State.ASKING && asked.containsKey(peer)) {
            ask();
        }
    }

    // ---- being asked

    void onElection(Member from, Message.Election m) {
        View view = group.view();
        if (view == null) {
            group.count("election_without_view");
        } else if (view.contains(from.identity())) {
            onMembersElection(from, m, view);
        } else if (m.view().equals(group.promised()) && !group.active()) {
            // Its view was installed there and not here, before its leader died: it goes on with us (F17).
            nextMembers.addStray(from);
            group.send(from, new Message.Ok(m.round()));
        } else if (!round.invites(from.identity())) {
            self.tellStale(from);
        }
    }

    private void onMembersElection(Member from, Message.Election m, View view) {
        if (m.view().compareTo(view.id()) < 0) {
            String reason = "it has not installed " + view.id() + " and elects in an older view";
            if (group.leading() && suspicions.addDeparted(from, reason)) {
                round.startWithout(from.identity(), reason);
            }
        } else if (group.leading()) {
            group.send(from, new Message.LeaderAlive(m.round()));
        } else if (!group.active() || suspicions.contains(view.leader())) {
            group.send(from, new Message.Ok(m.round()));
            if (state == State.IDLE && !round.isPending() && group.phase() != Phase.FOLLOWING) {
                elect("ELECTION of " + from.id());
            }
        } else {
            electors.put(from.identity(), m);
            group.probe(view.leaderMember());
        }
    }

    /**
     * Answers every peer that waits for the news.
     *
     * @return whether there was one
     */
    boolean answerElectors(boolean leaderAlive) {
        boolean any = !electors.isEmpty();
        electors.forEach((elector, m) -> {
            Member member = group.view() == null ? null : group.view().member(elector);
            if (member != null) {
                group.send(member, leaderAlive ? new Message.LeaderAlive(m.round()) : new Message.Ok(m.round()));
            }
        });
        electors.clear();
        return any;
    }

    // ---- the end of it

    /** A coordinator was promised: whatever was asked before is over. */
    void onCoordinator() {
        state = State.IDLE;
        okGiver = null;
        answerElectors(false);
    }

    /** A round comes for another reason, or a new view did. */
    void forget() {
        electors.clear();
        state = State.IDLE;
        okGiver = null;
        fruitless = false;
    }

    @Override
    public void onInstalled() {
        forget();
    }

    @Override
    public void onDissolved() {
        forget();
    }
}
