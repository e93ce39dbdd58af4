/*
 * A model of the rule that decides which peers count towards --quorum, for the model checker Spin (attacks F4 and F33). It uses the terms
 * of docs/internals/protocol.md, and each step names the Java classes that implement it. scripts/check-model.sh --model history explores it.
 *
 * It adds History, lost disks and a raised quorum to the rounds of protocol.pml, whose header explains the notation. To stay small, it
 * has only one sequence number. An entry is named after the view that ordered it.
 *
 * Any step may never happen, and a peer may begin or follow a higher round at any time. This covers partitions, restarts, and rounds that
 * are abandoned at any point. A coordinator keeps a report even if its sender has moved on or has lost its disk. Views below the quorum
 * change neither a journal nor a History, so the model omits them. It also omits the default mode, elections, timers, unflushed entries
 * and corruption. It is no proof of the code.
 *
 * The script defines PEERS, QUORUM, ROUNDS (the number of attempted view changes), LOSSES (the number of lost disks) and START.
 */

#define NONE 0     /* This value stands for no History, no view, no entry, and the empty set. */
#define FOUNDING 1
#define FULL 2
#define NOBODY 7

/* These are the values of START. The init process describes them. */
#define ANY 0
#define EMPTY 1
#define RAISED 2
#define ESTABLISHED 3

mtype = {
    Idle,                         /* The peer is searching, or is in a view below the quorum. */
    Joining,                      /* The peer is a newcomer that catches up from a leader. */
    Asking, Fetching, Levelling,  /* The peer coordinates a round. */
    Following, Copying,           /* The peer has given its promise to a coordinator. */
    Leader                        /* The peer has announced a quorate view. Its members remain Following. */
};

typedef Peer {
    /* These fields are on disk. */
    byte history;
    byte promised;
    byte tag;
    byte entry;
    bool shows;                   /* The entry is committed, so it is a row of the CSV file. */

    /* These fields are in memory. */
    mtype phase;
    byte source;                  /* A catch-up copies from this peer. */
    bool hasSeenQuorum;           /* This peer has no history, and has accepted the offer of a quorate view. */
    byte invited;                 /* This is the set of peers whose promises a coordinator still takes. */
    byte attending;               /* This is the set of peers whose reports a coordinator has. For a leader, it is the set of members. */
    byte done;                    /* This is the set of peers that are level, or that have acknowledged a leader's entry. */
    byte reportedHistory[PEERS];
    byte reportedTag[PEERS];
    byte reportedEntry[PEERS]
}

Peer peer[PEERS];
byte usedViews;                   /* This is the set of ViewIds that are taken. */
byte losses;
byte shown;                       /* G7 protects this entry. */
bool isAgreed;                    /* A quorum has committed the entry. Otherwise peer A has recorded it alone. */

/* These variables have a meaning only within one step, so they are not part of the state. */
hidden byte q, best, members, counted, anyFull, withHistory, atStake;

#define min(a, b) ((a) < (b) -> (a) : (b))
#define setOf(x) (1 << (x))
#define contains(set, x) (((set) & setOf(x)) != 0)

#define isLevel(x, y) (peer[x].tag == peer[y].tag && peer[x].entry == peer[y].entry)
#define hasInstalled(x) (peer[x].tag == peer[x].promised && peer[x].history == FULL)
#define follows(x, coordinator) \
    ((peer[x].phase == Following || peer[x].phase == Copying) && peer[x].promised == peer[coordinator].promised)
#define takesPart(x, coordinator) (contains(peer[coordinator].attending, x) && (x == coordinator || follows(x, coordinator)))

/* The script prints these lines for the steps that lead to a violation. */
#define trace(action) printf("> %c ", 'A' + me); printf(action); \
    if \
    :: peer[me].history == NONE -> printf(": NONE") \
    :: peer[me].history == FOUNDING -> printf(": FOUNDING") \
    :: peer[me].history == FULL -> printf(": FULL") \
    fi; \
    printf(", promised %d, tag %d, entry %d\n", peer[me].promised, peer[me].tag, peer[me].entry)
#define require(property, condition) if :: condition :: else -> printf("> violated: "); printf(property); printf("\n"); assert(false) fi

inline setReport(from, itsHistory, itsTag, itsEntry) {
    peer[me].reportedHistory[from] = itsHistory;
    peer[me].reportedTag[from] = itsTag;
    peer[me].reportedEntry[from] = itsEntry
}

/* GroupView.enter changes the phase. Here it also ends the peer's own round or view, and its catch-up. */
inline enter(next) {
    for (q : 0 .. PEERS - 1) { setReport(q, NONE, NONE, NONE) }
    peer[me].phase = next;
    peer[me].source = NOBODY;
    peer[me].invited = NONE;
    peer[me].attending = NONE;
    peer[me].done = NONE
}

/* ---- Counting */

/* Attendance.counts takes a peer without history only if no peer of the round is FULL. */
#define counts(history) (history != NONE || !anyFull)

/* Attendance.quorate counts the reports of this set of peers. */
inline countReports(set) {
    anyFull = false;
    counted = 0;
    for (q : 0 .. PEERS - 1) { anyFull = anyFull || contains(set, q) && peer[me].reportedHistory[q] == FULL }
    for (q : 0 .. PEERS - 1) { counted = counted + (contains(set, q) && counts(peer[me].reportedHistory[q])) }
}

/* ---- State transfer */

/* CatchUp.start truncates the journal to the common prefix. CatchUp.markToKeepAfter keeps the older view mark after it. */
inline startCatchUp(from, theirTag, theirEntry) {
    peer[me].source = from;
    if
    :: peer[me].entry != NONE && peer[me].entry == theirEntry -> peer[me].tag = min(peer[me].tag, theirTag)
    :: else ->
        require("G7", !peer[me].shows || peer[me].entry != shown);
        peer[me].tag = NONE;
        peer[me].entry = NONE;
        peer[me].shows = false
    fi
}

/* FetchServer.serves answers only within the view or the round in which the catch-up began. */
#define isServed (peer[me].source == sender && ( \
    peer[me].phase == Joining && peer[sender].phase == Leader || \
    peer[me].phase == Fetching && follows(sender, me) || \
    peer[me].phase == Copying && peer[sender].phase == Levelling && follows(me, sender)))

/* CatchUp.onMark and CatchUp.onEntries take the next item. CatchUp.onFetched lets only a peer with history show the entry. */
inline fetch() {
    isServed &&
    !isLevel(me, sender) ->
        if
        :: peer[me].entry == peer[sender].entry -> peer[me].tag = peer[sender].tag
        :: peer[me].entry != peer[sender].entry && peer[me].tag != peer[sender].entry -> peer[me].tag = peer[sender].entry
        :: else -> peer[me].entry = peer[sender].entry
        fi;
        peer[me].shows = peer[me].shows || peer[me].history != NONE && peer[me].entry != NONE && peer[sender].shows;
        trace("fetches")
}

/* Newcomer.isFurtherThan compares the standings of GroupView.shown, which is empty for a peer without history. */
#define isAhead(x, y) (peer[x].history != NONE && \
    (peer[x].tag > peer[y].tag || peer[x].tag == peer[y].tag && peer[x].shows > peer[y].shows))

/* Newcomer.onAnswer catches up from the leader of a quorate view. That leaves the History unchanged. */
inline onOffer() {
    peer[sender].phase == Leader &&
    hasInstalled(sender) &&
    !contains(peer[sender].attending, me) &&
    !(peer[me].phase == Joining && peer[me].source == sender) &&
    !isAhead(me, sender) ->
        enter(Joining);
        peer[me].hasSeenQuorum = (peer[me].history == NONE);
        startCatchUp(sender, peer[sender].tag, peer[sender].entry);
        trace("truncates to join a leader")
}

/* ---- View change */

/* Round.start proposes a ViewId above the own promise. It may be below those of peers that the coordinator has not heard of. */
inline propose(view) {
    view <= ROUNDS + 1 &&
    view > peer[me].promised &&
    !contains(usedViews, view) ->
        enter(Asking);
        usedViews = usedViews | setOf(view);
        peer[me].promised = view;
        peer[me].invited = setOf(PEERS) - 1 - setOf(me);
        peer[me].attending = setOf(me);
        trace("begins a round")
}

/* Participant.onCoordinator promises a higher ViewId, and Round.onPromise keeps the report. */
inline onCoordinator() {
    peer[sender].phase == Asking &&
    peer[sender].promised > peer[me].promised &&
    contains(peer[sender].invited, me) ->
        enter(Following);
        peer[me].promised = peer[sender].promised;
        peer[sender].invited = peer[sender].invited & ~setOf(me);
        peer[sender].attending = peer[sender].attending | setOf(me);
        peer[sender].reportedHistory[me] = peer[me].history;
        peer[sender].reportedTag[me] = peer[me].tag;
        peer[sender].reportedEntry[me] = peer[me].entry;
        trace("promises")
}

/* Round.level asks nothing of a peer that has reported a History and the same journal. */
inline beginLevelling() {
    for (q : 0 .. PEERS - 1) {
        if
        :: q != me && peer[me].reportedHistory[q] != NONE &&
           peer[me].reportedTag[q] == peer[me].tag && peer[me].reportedEntry[q] == peer[me].entry ->
            peer[me].done = peer[me].done | setOf(q)
        :: else -> skip
        fi;
        setReport(q, peer[me].reportedHistory[q], NONE, NONE)
    }
    peer[me].phase = Levelling;
    peer[me].source = NOBODY
}

/* JournalOrder.compareInRound prefers the later tag, and then the longer journal. */
#define isBetter(x, y) (peer[me].reportedTag[x] > peer[me].reportedTag[y] || \
    peer[me].reportedTag[x] == peer[me].reportedTag[y] && peer[me].reportedEntry[x] != NONE && peer[me].reportedEntry[y] == NONE)

/* Attendance.competes ignores the journal of a peer that does not count. */
#define competes(x) (contains(peer[me].attending, x) && counts(peer[me].reportedHistory[x]))

/* Round.evaluate requires a quorum, and Attendance.best chooses the best journal. The coordinator wins a tie. */
inline chooseBest() {
    peer[me].phase == Asking ->
        setReport(me, peer[me].history, peer[me].tag, peer[me].entry);
        countReports(peer[me].attending);
        best = (counts(peer[me].history) -> me : NOBODY);
        for (q : 0 .. PEERS - 1) {
            best = (competes(q) && (best == NOBODY || isBetter(q, best)) -> q : best)
        }

        /* After the quorum is raised, the first peers that form it determine the order, even without A (docs/guarantees.md). */
        shown = (counted >= QUORUM && !isAgreed && !contains(peer[me].attending, 0) -> NONE : shown);
        if
        :: counted < QUORUM -> setReport(me, NONE, NONE, NONE)
        :: counted >= QUORUM && best == me ->
            peer[me].invited = NONE;
            beginLevelling();
            trace("has the best journal of a quorum")
        :: else ->
            peer[me].invited = NONE;
            peer[me].phase = Fetching;
            startCatchUp(best, peer[me].reportedTag[best], peer[me].reportedEntry[best]);
            trace("truncates to fetch the best journal of a quorum")
        fi
}

/* Round.onLevel continues once the coordinator has copied the best journal. */
inline onBestFetched() {
    peer[me].phase == Fetching &&
    isServed &&
    isLevel(me, sender) ->
        beginLevelling();
        trace("has fetched the best journal")
}

/* Round.drop goes on without a peer, and chooses again if it had the best journal. finishRound drops the peers that are not level. */
inline drop() {
    peer[me].phase == Fetching && peer[me].source == sender ||
    peer[me].phase == Levelling && contains(peer[me].done, sender) ->
        setReport(sender, NONE, NONE, NONE);
        peer[me].attending = peer[me].attending & ~setOf(sender);
        peer[me].done = peer[me].done & ~setOf(sender);
        peer[me].phase = (peer[me].phase == Fetching -> Asking : Levelling);
        peer[me].source = NOBODY;
        trace("drops a peer from its round")
}

#define isAskedToLevel(coordinator) \
    (peer[coordinator].phase == Levelling && takesPart(me, coordinator) && !contains(peer[coordinator].done, me))

/* Participant.onLevelAsked begins to copy the coordinator's journal if the two differ. */
inline onLevelAsked() {
    isAskedToLevel(sender) &&
    peer[me].phase == Following &&
    !isLevel(me, sender) ->
        enter(Copying);
        startCatchUp(sender, peer[sender].tag, peer[sender].entry);
        trace("truncates to become level")
}

/* GroupView.markLevel stores that the peer counts from now on. Participant.onLevel and Round.onStored wait for that. */
inline markLevel(coordinator) {
    isAskedToLevel(coordinator) &&
    isLevel(me, coordinator) ->
        peer[me].history = (peer[me].history == NONE -> (peer[me].hasSeenQuorum -> FULL : FOUNDING) : peer[me].history);
        peer[me].hasSeenQuorum = false;
        peer[me].phase = (me == coordinator -> Levelling : Following);
        peer[me].source = NOBODY;
        peer[coordinator].done = peer[coordinator].done | setOf(me);
        trace("is level")
}

/* Round.finish announces a quorate view if the reports of the level peers are still a quorum. */
inline finishRound() {
    peer[me].phase == Levelling &&
    contains(peer[me].done, me) ->
        countReports(peer[me].done);
        if
        :: counted >= QUORUM ->
            members = peer[me].done;
            enter(Leader);
            peer[me].attending = members;

            /* A newcomer's catch-up belongs to an earlier view of this leader. */
            for (q : 0 .. PEERS - 1) {
                peer[q].source = (peer[q].phase == Joining && peer[q].source == me -> NOBODY : peer[q].source)
            }
            trace("announces the view")
        :: else -> skip
        fi
}

/* GroupView.install stores the view mark, and then FULL. A peer can fail in between, and the leader can fail before both. */
inline install(leader) {
    peer[leader].phase == Leader &&
    takesPart(me, leader) &&
    !hasInstalled(me) ->
        if
        :: peer[me].tag != peer[me].promised ->
            peer[me].tag = peer[me].promised;
            trace("stores the view mark")
        :: else ->
            peer[me].history = FULL;
            trace("has installed the view")
        fi
}

/* ---- Ordering */

/*
 * A member stores the entry that the view has inherited or ordered, and acknowledges it once GroupView.isInstallStored is true.
 * Sequencer.advance commits the entry once all members have done so.
 */
inline acknowledge(leader) {
    peer[leader].phase == Leader &&
    takesPart(me, leader) &&
    hasInstalled(me) &&
    !contains(peer[leader].done, me) ->
        peer[me].entry = (peer[me].entry == NONE -> peer[me].promised : peer[me].entry);
        peer[leader].done = peer[leader].done | setOf(me);
        trace("acknowledges the entry");
        if
        :: peer[leader].done == peer[leader].attending ->
            printf("> %c commits entry %d\n", 'A' + leader, peer[me].entry);
            require("G7", shown == NONE || shown == peer[me].entry);
            shown = peer[me].entry;
            isAgreed = true;
            for (q : 0 .. PEERS - 1) { peer[q].shows = peer[q].shows || takesPart(q, leader) }
            skip  /* A d_step cannot end with a loop. */
        :: else -> skip
        fi
}

/* ---- Lost data */

/*
 * G7 allows fewer than 2 * QUORUM - PEERS losses, at any time. History is meant to protect against more (F4), so the model allows further
 * losses while all other peers have history. Store.open derives the History of a peer that still has its promise file.
 */
inline lose(keepsPromiseFile) {
    losses < LOSSES &&
    (!keepsPromiseFile || peer[me].history == FOUNDING) ->  /* Any other peer becomes NONE, as if it had lost the whole disk. */
        withHistory = 0;
        for (q : 0 .. PEERS - 1) { withHistory = withHistory + (q != me && peer[q].history != NONE) }
        if
        :: losses + 1 < 2 * QUORUM - PEERS || withHistory == PEERS - 1 ->
            losses++;
            shown = (me == 0 && !isAgreed -> NONE : shown);

            /* The peer restarts with a new incarnation. Attendance.of does not know it in a round that began earlier. */
            for (q : 0 .. PEERS - 1) { peer[q].invited = peer[q].invited & ~setOf(me) }
            enter(Idle);
            peer[me].tag = NONE;
            peer[me].entry = NONE;
            peer[me].shows = false;
            peer[me].hasSeenQuorum = false;
            if
            :: keepsPromiseFile -> trace("loses its journal")
            :: else ->
                peer[me].history = NONE;
                peer[me].promised = NONE;
                trace("loses its disk")
            fi
        :: else -> skip
        fi
}

/* ---- The properties. startCatchUp and acknowledge check G7: no peer truncates a shown row, and no view commits another in its place. */

/* While no data is lost, there is no dead end (G11). This process changes nothing, and Spin runs it in every state. */
proctype properties() {
    do
    :: d_step {
        /* A round of all peers would be quorate. */
        anyFull = false;
        counted = 0;
        for (q : 0 .. PEERS - 1) { anyFull = anyFull || peer[q].history == FULL }
        for (q : 0 .. PEERS - 1) { counted = counted + counts(peer[q].history) }
        require("G11", losses > 0 || counted >= QUORUM);

        /*
         * BelowQuorum.followers would begin that round. If SelfDescription.atStake names a row, only peers with a History and a tag count.
         * They can be too few if a raised quorum has formed without A and has committed nothing yet, so the check exempts that case.
         */
        atStake = false;
        withHistory = 0;
        for (q : 0 .. PEERS - 1) {
            atStake = atStake || peer[q].history == FULL && peer[q].shows;
            withHistory = withHistory + (peer[q].history != NONE && peer[q].tag != NONE)
        }
        require("G11 in the pre-vote", losses > 0 || shown == NONE || !atStake || withHistory >= QUORUM)
    }
    od
}

/* ---- The processes. Spin tries every order of their steps. */

/* A peer takes these steps on its own. */
proctype decide(byte me) {
    do
    :: d_step { propose(1) }
    :: d_step { propose(2) }
    :: d_step { propose(3) }
    :: d_step { propose(4) }
    :: d_step { propose(5) }
    :: d_step { propose(6) }
    :: d_step { chooseBest() }
    :: d_step { markLevel(me) }
    :: d_step { finishRound() }
    :: d_step { install(me) }
    :: d_step { acknowledge(me) }
    :: d_step { lose(false) }
    :: d_step { lose(true) }
    od
}

/* A peer takes these steps when a message arrives, or fails to. There is one such process for each sender. */
proctype receive(byte me; byte sender) {
    do
    :: d_step { onCoordinator() }
    :: d_step { fetch() }
    :: d_step { onBestFetched() }
    :: d_step { drop() }
    :: d_step { onLevelAsked() }
    :: d_step { markLevel(sender) }
    :: d_step { install(sender) }
    :: d_step { acknowledge(sender) }
    :: d_step { onOffer() }
    od
}

init {
    byte me;
    atomic {
        for (me : 0 .. PEERS - 1) { enter(Idle) }
        if
        /* All peers start for the first time. */
        :: START == ANY || START == EMPTY ->
            printf("> All peers are empty\n");
            usedViews = setOf(1)

        /* Peer A has recorded with --quorum 1, so GroupView.worth makes it NONE. Its view may be above those that the others will form. */
        :: START == ANY || START == RAISED ->
            select (shown : 1 .. ROUNDS + 1);
            printf("> A has recorded entry %d alone, and the other peers are empty\n", shown);
            usedViews = setOf(shown);
            peer[0].promised = shown;
            peer[0].tag = shown;
            peer[0].entry = shown;
            peer[0].shows = true

        /* All peers have installed view 1, which A leads. */
        :: START == ANY || START == ESTABLISHED ->
            printf("> All peers are FULL, and A leads view 1\n");
            usedViews = setOf(1);
            for (me : 0 .. PEERS - 1) {
                peer[me].history = FULL;
                peer[me].promised = 1;
                peer[me].tag = 1;
                peer[me].phase = (me == 0 -> Leader : Following)
            }
            peer[0].attending = setOf(PEERS) - 1
        fi;
        for (me : 0 .. PEERS - 1) {
            run decide(me);
            for (q : 1 .. PEERS - 1) { run receive(me, (me + q) % PEERS) }
        }
        /* Spin tries the newest process first, so it reports a violation in the first state that has one. */
        run properties()
    }
}
