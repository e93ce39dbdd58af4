/*
 * A model of Sensornet's replication protocol for the model checker Spin: ordering, view change, catch-up, joining and merging.
 * It uses the terms of docs/internals/protocol.md, and each step names the Java classes that implement it. scripts/check-model.sh explores it.
 *
 * A message and its handling are one step, which reads the sender's state. The step may happen at any time while the sender is in
 * that state, or never, which stands for slow links, broken links and partitions. There are no timers and no failure detector: any
 * peer may begin a round or give up at any time. Each step is on disk at once.
 *
 * The model omits messages that arrive after their sender has moved on, discovery, elections, the negotiation of a merge, views below
 * the quorum, incarnations, sparse view lists, retention, corruption and liveness. It is no proof of the code. Here every peer counts
 * towards the quorum and keeps its disk; history.pml models History and lost disks.
 *
 * The script defines PEERS, QUORUM, ROUNDS (the number of attempted view changes) and READINGS.
 *
 * In Promela, "guard -> statements" waits until the guard is true, d_step makes one indivisible step, and (c -> a : b) is Java's c ? a : b.
 */

#define DEFAULT_MODE (QUORUM == 1)
#define NONE 0     /* This value stands for no view, no reading, and the empty set. */
#define NOBODY 7

mtype = {
    Idle,                         /* The peer is searching or electing. */
    Joining,                      /* The peer is a newcomer that catches up from a leader. */
    Asking, Fetching, Levelling,  /* The peer coordinates a round. */
    Following, Copying,           /* The peer has given its promise to a coordinator. */
    Leader, Member                /* The peer has an active view. */
};

typedef Peer {
    /* These fields are on disk. A ViewId is a number, and so is a reading. */
    byte reading[READINGS + 1];   /* The journal holds the entries 1 to last. */
    byte viewAt[READINGS + 2];    /* The view list gives each entry its view. The element after the last entry is the tag. */
    byte last;
    byte committed;               /* The entries up to the commit mark are shown. */
    byte promised;
    byte kept;                    /* This is the set of kept readings. */

    /* These fields are in memory. */
    mtype phase;
    byte installed;               /* This is the ViewId that the peer installed last. */
    byte members;                 /* This is the set of that view's members. A newcomer has none. */
    byte source;                  /* A catch-up copies from this peer. */
    byte offered;                 /* A newcomer has accepted an offer of this view. */
    byte acked[PEERS]             /* A leader remembers each member's latest ACK. */
}

Peer peer[PEERS];
byte highestView = 1;
byte taken;                       /* The readings 1 to taken have been ordered at least once. */

/* These variables have a meaning only within one step, so they are not part of the state. */
hidden byte p, q, seq, earlier, common, ownMark, theirMark, best, attending, lowest, holders, lagging;

#define min(a, b) ((a) < (b) -> (a) : (b))
#define setOf(x) (1 << (x))
#define contains(set, x) (((set) & setOf(x)) != 0)

#define tag(x) peer[x].viewAt[peer[x].last + 1]
#define markAt(x, n) (peer[x].viewAt[n] != peer[x].viewAt[(n) - 1] -> peer[x].viewAt[n] : NONE)
#define isLevel(x, y) (tag(x) == tag(y) && peer[x].last == peer[y].last)
#define isActive(x) (peer[x].phase == Leader || peer[x].phase == Member)
#define samePromise(x, y) (peer[x].promised == peer[y].promised)
#define follows(x, coordinator) ((peer[x].phase == Following || peer[x].phase == Copying) && samePromise(x, coordinator))
#define isMemberOf(x, leader) (peer[x].phase == Member && peer[leader].phase == Leader && samePromise(x, leader))

/* The script prints these lines for the steps that lead to a violation. */
#define trace(action) printf("> %c ", 'A' + me); printf(action); \
    printf(": promised %d, tag %d, last %d, committed %d\n", peer[me].promised, tag(me), peer[me].last, peer[me].committed)
#define require(property, condition) if :: condition :: else -> printf("> violated: "); printf(property); printf("\n"); assert(false) fi

/* ---- The journal */

/* GroupView.enter changes the phase. The model also resets what the new phase does not need, so that equivalent states are equal. */
inline enter(next) {
    peer[me].phase = next;
    peer[me].source = NOBODY;
    peer[me].offered = NONE;
    peer[me].members = (DEFAULT_MODE -> peer[me].members : NONE);
    for (q : 0 .. PEERS - 1) { peer[me].acked[q] = 0 }
}

/* JournalState.append adds an entry, which belongs to the view of the tag. */
inline append(newReading) {
    peer[me].viewAt[peer[me].last + 2] = tag(me);
    peer[me].reading[peer[me].last + 1] = newReading;
    peer[me].kept = peer[me].kept & ~setOf(newReading);
    peer[me].last++
}

/* This helper sets holders to the set of peers that have the reading in their journal. */
inline findHolders(wanted) {
    holders = NONE;
    for (q : 0 .. PEERS - 1) {
        for (earlier : 1 .. peer[q].last) {
            holders = (peer[q].reading[earlier] == wanted -> holders | setOf(q) : holders)
        }
    }
}

/* ---- Ordering within a view */

/*
 * Sequencer.order gives a reading the next sequence number, unless it is a duplicate (rule 4). Each reading has its own origin.
 * Any reading may reach any leader again at any time, which covers retransmissions and the kept entries that Outbox resubmits.
 */
inline order(submitted) {
    peer[me].phase == Leader &&
    peer[me].last < READINGS &&
    submitted <= min(taken + 1, READINGS) ->
        findHolders(submitted);
        if
        :: contains(holders, me) -> skip
        :: else ->
            append(submitted);
            taken = (submitted > taken -> submitted : taken);
            trace("orders a reading")
        fi
}

/* Replica.onAppend stores the next entry of the active view (rule 1), and Replica.acknowledge sends the ACK. */
inline onAppend() {
    isMemberOf(me, sender) &&
    peer[me].last < peer[sender].last ->
        append(peer[sender].reading[peer[me].last + 1]);
        peer[sender].acked[me] = peer[me].last;
        trace("appends and acknowledges an entry")
}

/* Sequencer.advance commits an entry once all members have acknowledged it in this view. */
inline commit() {
    peer[me].phase == Leader ->
        lowest = peer[me].last;
        for (q : 0 .. PEERS - 1) {
            lowest = (q != me && contains(peer[me].members, q) -> min(lowest, peer[me].acked[q]) : lowest)
        }
        if
        :: lowest > peer[me].committed ->
            peer[me].committed++;
            trace("commits a row")
        :: else -> skip
        fi
}

/* ---- State transfer */

/* CatchUp.start truncates the journal to the prefix that it shares with the source's. */
inline startCatchUp(from) {
    peer[me].source = from;

    /* JournalState.commonWith compares only the view lists, and relies on log matching (rule 5). */
    common = 0;
    for (seq : 1 .. min(peer[me].last, peer[from].last)) {
        common = (peer[me].viewAt[seq] == peer[from].viewAt[seq] -> seq : common)
    }

    /* Shown rows are truncated only in default mode, by a newcomer whose history is not the longer one. */
    require("G7", common >= peer[me].committed || DEFAULT_MODE && peer[me].phase == Joining && peer[me].committed <= peer[from].committed);

    /* CatchUp.markToKeepAfter keeps the older mark if both journals have one directly after the common prefix (rule 6, F31). */
    ownMark = markAt(me, common + 1);
    theirMark = markAt(from, common + 1);
    if
    :: common > 0 && ownMark != NONE && theirMark != NONE -> peer[me].viewAt[common + 1] = min(ownMark, theirMark)
    :: else -> peer[me].viewAt[common + 1] = peer[me].viewAt[common]
    fi;

    /* Store.cut saves the truncated entries as kept entries. With a quorum, the properties must hold without them. */
    for (seq : common + 1 .. peer[me].last) {
        peer[me].kept = (DEFAULT_MODE -> peer[me].kept | setOf(peer[me].reading[seq]) : NONE);
        peer[me].reading[seq] = NONE;
        peer[me].viewAt[seq + 1] = NONE
    }
    peer[me].last = common;
    peer[me].committed = min(peer[me].committed, common)
}

/* FetchServer.serves answers only within the view or the round in which the catch-up began. */
#define isServed (peer[me].source == sender && ( \
    peer[me].phase == Joining && peer[sender].phase == Leader && peer[sender].promised == peer[me].offered || \
    peer[me].phase == Fetching && follows(sender, me) || \
    peer[me].phase == Copying && peer[sender].phase == Levelling && follows(me, sender)))

/* CatchUp.onMark takes the source's next view mark, which can only replace an older one. */
inline onMark() {
    isServed &&
    peer[sender].viewAt[peer[me].last + 1] > tag(me) ->
        tag(me) = peer[sender].viewAt[peer[me].last + 1];
        trace("fetches a view mark")
}

/* CatchUp.onEntries takes the next entry if it belongs to the view of the tag. */
inline onEntries() {
    isServed &&
    peer[me].last < peer[sender].last &&
    peer[sender].viewAt[peer[me].last + 1] == tag(me) ->
        append(peer[sender].reading[peer[me].last + 1]);
        trace("fetches an entry")
}

/* Replica.onCommit takes the commit mark of the leader, and CatchUp.onFetched takes that of the source. */
inline onCommit() {
    (isMemberOf(me, sender) || isServed) &&
    peer[me].committed < min(peer[sender].committed, peer[me].last) ->
        peer[me].committed = min(peer[sender].committed, peer[me].last);
        trace("shows committed rows")
}

/* ---- View change */

/* Round.start proposes a new ViewId, which stops this peer's ordering. The model numbers the rounds in the order in which they begin. */
inline propose() {
    highestView <= ROUNDS ->
        enter(Asking);
        highestView++;
        peer[me].promised = highestView;
        trace("begins a round")
}

/* NextMembers.with invites the members of the coordinator's view, and peers that have installed a later view with it (F17). */
#define isInvited (contains(peer[sender].members, me) || peer[sender].members != NONE && peer[me].installed > peer[sender].installed)

/* Admission.onReady admits only a joiner that has accepted an offer of the leader's current view. */
#define isAdmitted (peer[me].source == sender && peer[me].offered == peer[sender].installed && peer[sender].members != NONE)

/* With a quorum, BelowQuorum can bring any peers together. Otherwise a peer follows a member of its view, or the leader that it joins. */
#define mayFollow (!DEFAULT_MODE || contains(peer[me].members, sender) && isInvited || peer[me].phase == Joining && isAdmitted)

/* Participant.onCoordinator promises a higher ViewId, which ends the active view. */
inline onCoordinator() {
    peer[sender].phase == Asking &&
    peer[sender].promised > peer[me].promised &&
    mayFollow ->
        enter(Following);
        peer[me].promised = peer[sender].promised;
        trace("promises")
}

/* JournalOrder.compareInRound prefers the later tag, and then the longer journal (F2). */
#define isBetter(x, y) (tag(x) > tag(y) || tag(x) == tag(y) && peer[x].last > peer[y].last)

/* Attendance.competes ignores the journals of joiners in default mode. */
#define competes(x) (!DEFAULT_MODE || contains(peer[me].members, x))

/* Attendance.best chooses the best journal of a quorum, and Round.fetchBest begins to copy it. */
inline chooseBest() {
    peer[me].phase == Asking ->
        attending = 1;
        best = me;
        for (q : 0 .. PEERS - 1) {
            attending = (follows(q, me) -> attending + 1 : attending);
            best = (follows(q, me) && competes(q) && isBetter(q, best) -> q : best)
        }
        if
        :: attending < QUORUM -> skip
        :: attending >= QUORUM && best == me ->
            enter(Levelling);
            trace("has the best journal")
        :: else ->
            enter(Fetching);
            startCatchUp(best);
            trace("truncates to fetch the best journal")
        fi
}

/* Round.onLevel continues once the coordinator has copied the best journal. */
inline onBestFetched() {
    peer[me].phase == Fetching &&
    isServed &&
    isLevel(me, sender) ->
        enter(Levelling);
        trace("has fetched the best journal")
}

/* Round.drop chooses again if the peer with the best journal is lost. The coordinator's journal counts as it is now. */
inline onBestLost() {
    peer[me].phase == Fetching &&
    !follows(peer[me].source, me) ->
        enter(Asking);
        trace("loses its source")
}

/* Participant.onLevelAsked begins to copy the coordinator's journal if the two differ. */
inline onLevelAsked() {
    peer[sender].phase == Levelling &&
    peer[me].phase == Following &&
    samePromise(me, sender) &&
    !isLevel(me, sender) ->
        enter(Copying);
        startCatchUp(sender);
        trace("truncates to become level")
}

/* GroupView.install adds the promised view to the view list. */
inline install(role) {
    require("G9", peer[me].promised > peer[me].installed);
    enter(role);
    peer[me].installed = peer[me].promised;
    tag(me) = peer[me].promised
}

/* Round.finish installs the view once all remaining peers are level, and are still a quorum. */
inline finishRound() {
    peer[me].phase == Levelling ->
        attending = 1;
        lagging = 0;
        for (q : 0 .. PEERS - 1) {
            attending = (follows(q, me) -> attending + 1 : attending);
            lagging = (follows(q, me) && !isLevel(q, me) -> lagging + 1 : lagging)
        }
        if
        :: attending >= QUORUM && lagging == 0 ->
            install(Leader);
            peer[me].members = setOf(me);
            for (q : 0 .. PEERS - 1) {
                peer[me].members = (follows(q, me) -> peer[me].members | setOf(q) : peer[me].members)
            }
            trace("installs the view and leads it")
        :: else -> skip
        fi
}

/* Participant.onViewChange installs the view of the round that this peer follows. Replica.onInstalled sends the first ACK. */
inline onViewChange() {
    peer[sender].phase == Leader &&
    follows(me, sender) ->
        install(Member);
        peer[me].members = (DEFAULT_MODE -> peer[sender].members : NONE);
        peer[sender].acked[me] = peer[me].last;
        trace("installs the view")
}

/* Participant.giveUp leaves a round. This step also stands for a coordinator that excludes a silent peer. */
inline giveUpRound() {
    peer[me].phase == Following || peer[me].phase == Copying ->
        enter(Idle);
        trace("leaves the round")
}

/* ---- Joining and merging */

/* Newcomer.search gives up the view after an exclusion, a lost merge or a restart. With a quorum, no step needs this one first. */
inline becomeNewcomer() {
    DEFAULT_MODE &&
    peer[me].members != NONE ->
        enter(Idle);
        peer[me].members = NONE;
        trace("becomes a newcomer")
}

/* JournalOrder.compareGroups prefers the longer history in default mode, and the later tag with a quorum (F3, F8). */
#define isLonger(x, y) (peer[x].committed > peer[y].committed || peer[x].committed == peer[y].committed && tag(x) > tag(y))
#define isLater(x, y) (tag(x) > tag(y) || tag(x) == tag(y) && peer[x].committed > peer[y].committed)
#define isAhead(x, y) (DEFAULT_MODE -> isLonger(x, y) : isLater(x, y))

/* Newcomer.onAnswer catches up from a leader, unless its own history is ahead. After Merge, each peer of the losing side does the same. */
inline onOffer() {
    peer[sender].phase == Leader &&
    !contains(peer[sender].members, me) &&
    peer[me].offered != peer[sender].promised &&
    !isAhead(me, sender) ->
        enter(Joining);
        peer[me].members = NONE;
        peer[me].offered = peer[sender].promised;
        startCatchUp(sender);
        trace("truncates to join a leader")
}

/* ---- The properties. In addition, startCatchUp checks G7, and install checks that views ascend (G9). */

#define inOneView(x, y) (isActive(x) && isActive(y) && samePromise(x, y))
#define sameReading(n) (peer[p].reading[n] == peer[q].reading[n])

/* These properties relate the peers p and q. */
inline checkPair() {
    /* A view has one leader. */
    require("G9", !(inOneView(p, q) && peer[p].phase == Leader && peer[q].phase == Leader));
    for (seq : 1 .. min(peer[p].last, peer[q].last)) {
        /* The peers of a view hold the same reading at each sequence number. */
        require("G1", !inOneView(p, q) || sameReading(seq));

        /* With a quorum, all peers show the same rows, whatever their views are. */
        require("G7", DEFAULT_MODE || seq > min(peer[p].committed, peer[q].committed) || sameReading(seq));

        /* Two journals with the same view at a sequence number are identical up to that number. */
        for (earlier : 1 .. seq) {
            require("log matching", peer[p].viewAt[seq] != peer[q].viewAt[seq] ||
                sameReading(earlier) && peer[p].viewAt[earlier] == peer[q].viewAt[earlier])
        }
    }
}

/* These properties concern the journal of peer p. */
inline checkJournal() {
    /* No journal holds a reading twice. */
    for (seq : 2 .. peer[p].last) {
        for (earlier : 1 .. seq - 1) {
            require("G4", peer[p].reading[earlier] != peer[p].reading[seq])
        }
    }

    /* Every member has each row that its leader shows, in its journal or, after a merge, as a kept entry. */
    for (seq : 1 .. (peer[p].phase == Leader -> peer[p].committed : 0)) {
        findHolders(peer[p].reading[seq]);
        for (q : 0 .. PEERS - 1) {
            require("G5", !contains(peer[p].members, q) || contains(holders, q) || contains(peer[q].kept, peer[p].reading[seq]))
        }
    }
}

/* In default mode, a merge loses nothing: each reading that was ever ordered is in some journal, or is kept. */
inline checkNothingIsLost() {
    for (seq : 1 .. taken) {
        findHolders(seq);
        for (q : 0 .. PEERS - 1) {
            holders = (contains(peer[q].kept, seq) -> holders | setOf(q) : holders)
        }
        require("G7", !DEFAULT_MODE || holders != NONE)
    }
}

/* This process changes nothing, and Spin runs it in every state. */
proctype properties() {
    do
    :: d_step {
        for (p : 0 .. PEERS - 1) {
            checkJournal();
            for (q : p + 1 .. PEERS - 1) { checkPair() }
        }
        checkNothingIsLost();
        skip  /* A d_step cannot end with a loop. */
    }
    od
}

/* ---- The processes. Spin tries every order of their steps. */

/* A peer takes these steps on its own. */
proctype decide(byte me) {
    do
    :: d_step { order(1) }
    :: d_step { order(2) }
    :: d_step { order(3) }
    :: d_step { commit() }
    :: d_step { propose() }
    :: d_step { chooseBest() }
    :: d_step { onBestLost() }
    :: d_step { finishRound() }
    :: d_step { giveUpRound() }
    :: d_step { becomeNewcomer() }
    od
}

/* A peer takes these steps when a message arrives. There is one such process for each sender. */
proctype receive(byte me; byte sender) {
    do
    :: d_step { onAppend() }
    :: d_step { onCommit() }
    :: d_step { onMark() }
    :: d_step { onEntries() }
    :: d_step { onCoordinator() }
    :: d_step { onBestFetched() }
    :: d_step { onLevelAsked() }
    :: d_step { onViewChange() }
    :: d_step { onOffer() }
    od
}

/* At first, peer A leads view 1, which contains all peers and no entries. */
init {
    byte me;
    atomic {
        for (me : 0 .. PEERS - 1) {
            peer[me].promised = 1;
            install((me == 0 -> Leader : Member));
            peer[me].members = (DEFAULT_MODE || me == 0 -> setOf(PEERS) - 1 : NONE);
            run decide(me);
            for (q : 1 .. PEERS - 1) { run receive(me, (me + q) % PEERS) }
        }
        /* Spin tries the newest process first, so it reports a violation in the first state that has one. */
        run properties()
    }
}
