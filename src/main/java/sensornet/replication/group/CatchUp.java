package sensornet.replication.group;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.model.ViewSpan;
import sensornet.replication.journal.StoreEvents.CutResult;
import sensornet.replication.wire.Message;

/**
 * Makes this peer's journal equal to another one: cut it to the common prefix (what is cut is kept), then fetch piece
 * by piece. Used by a newcomer, by a coordinator that lacks the best journal, and by a member that is brought level.
 * A peer that uses it has no view in force. It pulls, so that no queue at the source grows with the history.
 *
 * <p>See "State transfer" in docs/internals/protocol.md.
 */
final class CatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);
    /**
     * What is lost is asked for again when nothing has come for this long, at first. Each repetition doubles it: on a slow
     * link the answer may be under way, and would come twice.
     */
    private static final long RETRY_MS = 500;
    /** A newcomer this close may be admitted: the round brings over the rest while the stream is held (F7). */
    private static final long NEARLY_LEVEL = 5_000;
    /** If its link is slow it comes closer first: the rest shall hold the stream for no longer than about this. */
    private static final long HOLD_MS = 250;
    /** Twice as much, each rounded up to whole pieces, may wait for the own disk: a network can be faster than that (G10). */
    private static final int AHEAD_OF_DISK = 512 * 1024;
    /** So many bytes do not fit into the packets of a path with a wrong MTU. */
    private static final int SAMPLE_BYTES = 3_000;

    /** The class that started the catch-up. */
    interface Listener {
        /** The journal is level with the source's (a newcomer's: nearly). */
        void onLevel();

        /** The source is silent, serves another view, or is not what it seemed. */
        void onCatchUpFailed(String reason);
    }

    private enum State { IDLE, WAITING, SAMPLING, COMPARING, CUTTING, ASKING_BASE, FETCHING }

    private final GroupView group;
    private State state = State.IDLE;
    private Member source;
    private ViewId context;
    private List<ViewSpan> spans;
    /** Where the journal has to end in a round; null for a newcomer, whose source goes on growing. */
    private Standing target;
    private Listener listener;
    private PrefixSearch search;
    private BaseTransfer base;
    private ViewId compared;
    /** The sample has arrived up to this entry. */
    private long sampled;
    /** Null if the catch-up goes on after the sample. */
    private Runnable afterSample;
    private long asked;
    private long askedAt;
    /** Goes with the first question after a cut until that is answered, and finds bit rot. */
    private long hash;
    private long retryMs;
    private long retryAt;
    private long giveUpAt;
    private long waitsCountUntil;
    /** A newcomer's least distance from the source's end so far, and since when. */
    private long leastRest;
    private long nearerAt;
    /** By the time that the answer before this one took. */
    private boolean restSeemedSoon;
    private int takenBytes;
    /** To be on disk before {@link #takenBytes} begins anew. */
    private long toStore;
    private boolean waitsForDisk;

    CatchUp(GroupView group) {
        this.group = group;
    }

    /**
     * @param context the view or round under which the source serves
     * @param target where the journals are level, null for "nearly where the source is then"
     */
    void start(Member source, ViewId context, List<ViewSpan> spans, Standing target, Listener listener) {
        reset(source, context, spans, target, listener);
        if (group.journal().cutting()) {
            return; // an earlier user's cut is under way; its end starts ours
        }
        long common = group.journal().commonWith(spans);
        if (target == null && common < group.journal().committed()) {
            askForSample(common);
        } else {
            findCommonPrefix();
        }
    }

    /** Only fetches a sample, and changes nothing. So a peer can do this while it has a view in force. */
    void sample(Offer offer, Runnable onArrived) {
        reset(offer.leader(), offer.view(), offer.spans(), null, null);
        afterSample = onArrived;
        askForSample(group.journal().commonWith(spans));
    }

    /** No shown row is cut before a sample has arrived: a path with a wrong MTU carries only small messages (attack F34). */
    private void askForSample(long after) {
        state = State.SAMPLING;
        sampled = after;
        asked = after + 1;
        ask(Message.Fetch.NO_HASH);
    }

    private void onSampleEnd(Message.Fetched m) {
        if (sampled < m.next() - 1) {
            return; // it is asked for again
        }
        if (takenBytes < SAMPLE_BYTES && sampled < m.last()) {
            askForSample(sampled);
        } else if (afterSample == null) {
            progress();
            findCommonPrefix();
        } else {
            cancel();
            afterSample.run();
        }
    }

    private void reset(Member source, ViewId context, List<ViewSpan> spans, Standing target, Listener listener) {
        this.source = source;
        this.context = context;
        this.spans = spans;
        this.target = target;
        this.listener = listener;
        state = State.WAITING;
        group.fetch().end();
        retryMs = RETRY_MS;
        leastRest = Long.MAX_VALUE;
        restSeemedSoon = false;
        takenBytes = 0;
        toStore = 0;
        waitsForDisk = false;
        afterSample = null;
        progress();
    }

    private void findCommonPrefix() {
        long heldBoth = Math.max(group.journal().commonWith(spans), group.journal().trimmed() - 1);
        search = new PrefixSearch(heldBoth, group.journal().possiblyCommonWith(spans));
        compareOrCut();
    }

    private void compareOrCut() {
        if (search.isOver()) {
            state = State.CUTTING;
            // The same only up to where this journal begins: nothing of it can stay.
            long to = search.same() < group.journal().trimmed() ? 0 : search.same();
            group.cutJournal(to, markToKeepAfter(to));
            return;
        }
        asked = search.next(group.journal().committed());
        compared = null;
        state = State.COMPARING;
        ask(Message.Fetch.NO_HASH);
    }

    /**
     * Returns the view mark that stays directly after entry {@code to}, or null. A view that began there may have committed the entries
     * before it, and only its mark protects them if the source fails now (attack F31). Both journals then have that mark or a later one in
     * its place. The older of the two stays, because a fetched mark can only replace an older one.
     */
    private ViewMark markToKeepAfter(long to) {
        ViewMark own = group.journal().views().stream().filter(mark -> mark.first() == to + 1).findAny().orElse(null);
        ViewSpan theirs = spans.stream().filter(span -> span.first() == to + 1).findAny().orElse(null);
        if (to == 0 || own == null || theirs == null) {
            return null;
        }
        return own.id().isAbove(theirs.id()) ? new ViewMark(theirs.id(), to + 1) : own;
    }

    /** At the end of the answer: nothing of it is still under way that could be taken for the next one's. */
    private void onCompared() {
        if (asked < group.journal().trimmed()) {
            findCommonPrefix(); // what the view list said of that entry has left meanwhile
        } else if (compared != null) {
            search.onAnswer(asked, compared.equals(group.journal().viewAt(asked)));
            compareOrCut();
        }
    }

    /** The source no longer holds what was asked for. Either the journals are the same up to there, or all of this one goes. */
    void onTrimmed(Member from, Message.Trimmed m) {
        if (!expects(from, m.context()) || m.from() != asked) {
            return;
        }
        progress();
        if (state == State.SAMPLING) {
            askForSample(m.upTo());
            return;
        }
        OwnJournal journal = group.journal();
        boolean same = state == State.COMPARING && search.maybeSame(m.upTo()) && journal.trimmed() <= m.upTo()
                && journal.viewAt(m.upTo()).equals(m.view());
        if (same) {
            search.onAnswer(m.upTo(), true);
            compareOrCut();
        } else {
            state = State.ASKING_BASE;
            base = new BaseTransfer();
            asked = Message.Fetch.BASE;
            ask(Message.Fetch.NO_HASH);
        }
    }

    void onOrigins(Member from, Message.FetchedOrigins m) {
        if (!expects(from, m.context()) || state != State.ASKING_BASE) {
            return;
        }
        if (base.add(m)) {
            progress();
        } else {
            group.count("absurd_base");
            fail("it names more starts of peers than there can be, or than fit into memory (-Xmx)");
        }
    }

    void onBase(Member from, Message.FetchedBase m) {
        if (!expects(from, m.context()) || state != State.ASKING_BASE) {
            return;
        }
        Base whole = m.mark().id().isAbove(context) ? null : base.end(m);
        if (whole != null) {
            progress();
            LOG.info("The readings up to sequence {} are older than --keep-for and not held by {} any more: beginning after them",
                    whole.seq(), source.id());
            state = State.CUTTING;
            group.adoptBase(whole);
        } // else it is asked for again
    }

    void cancel() {
        state = State.IDLE;
        listener = null;
        group.fetch().end();
    }

    boolean isFrom(Member peer) {
        return state != State.IDLE && source.identity().equals(peer.identity());
    }

    void onCut(CutResult cut) {
        ViewId from = group.journal().tag();
        group.journal().onCut(cut.state());
        if (cut.cutEntries() > 0) {
            LOG.warn("Cut {} readings from sequence {} on (last view {}, {} of them already shown) that are not in the "
                            + "history of {}: kept in {}, to be put in after it", cut.cutEntries(),
                    cut.state().last() + 1, from, cut.cutRows(), source.id(), cut.keptIn());
            warnOfChangedRows(cut.cutRows());
        }
        if (group.journal().cutting()) {
            return;
        }
        progress();
        if (state == State.WAITING) {
            findCommonPrefix();
        } else if (state == State.CUTTING) {
            state = State.FETCHING;
            group.fetch().begin(group.journal().last(), group.now());
            fetchNext(cut.state().hash());
        }
    }

    /**
     * With a quorum that keeps the contract (G7) this never happens. Still it is not refused. A peer does not know how many
     * peers there are: two groups that both have a quorum of at most half of them have to become one. And after a power cut
     * of a whole site whose disks ignore flushes, a peer that refused would stay outside until a person helped. What is cut is kept,
     * and put in again.
     */
    private void warnOfChangedRows(long rows) {
        int quorum = group.settings().options().quorum();
        if (quorum > 1 && rows > 0) {
            LOG.warn("{} rows of this peer's CSV files change, which --quorum {} should prevent: either it is not more "
                    + "than half of all peers, or more of them have lost data than it allows for (a power failure counts "
                    + "if the disk ignores flushes)", rows, quorum);
        }
    }

    private void fetchNext(long hashBefore) {
        asked = group.journal().last() + 1;
        waitsForDisk = !diskKeepsUp();
        if (!waitsForDisk) {
            ask(hashBefore);
        }
    }

    private boolean diskKeepsUp() {
        if (takenBytes >= AHEAD_OF_DISK) {
            if (group.journal().durableLast() < toStore) {
                return false;
            }
            toStore = group.journal().last();
            takenBytes = 0;
        }
        return true;
    }

    void onStored() {
        if (state == State.FETCHING && waitsForDisk) {
            progress();
            fetchNext(Message.Fetch.NO_HASH);
        }
    }

    /** The answer waits for the source's slow disk. */
    void onWait(Member from) {
        if (isFrom(from)) {
            giveUpAt = Math.max(giveUpAt, Math.min(group.now() + group.settings().electionTimeoutMs(), waitsCountUntil));
        }
    }

    private void ask(long hashBefore) {
        hash = hashBefore;
        askedAt = group.now();
        retryAt = group.now() + retryMs;
        group.send(source, new Message.Fetch(context, asked, hash));
    }

    /** The question or the answer was lost; of the answer perhaps only the end. */
    private void askAgain() {
        retryMs = Math.max(retryMs, Math.min(2 * retryMs, group.settings().electionTimeoutMs() / 2));
        if (state == State.FETCHING && hash == Message.Fetch.NO_HASH) {
            fetchNext(Message.Fetch.NO_HASH);
        } else {
            ask(hash);
        }
    }

    void onEntries(Member from, Message.FetchedEntries m) {
        if (!expects(from, m.context())) {
            return;
        }
        Entries entries = m.entries();
        if (state == State.SAMPLING && entries.first() <= sampled + 1 && entries.last() > sampled) {
            sampled = entries.last();
            takenBytes += entries.run().size();
            progress();
        }
        if (state == State.COMPARING) {
            if (entries.first() <= asked && asked <= entries.last()) {
                compared = m.stamp();
                progress();
            }
            return;
        }
        long next = group.journal().last() + 1;
        if (entries.last() < next || state != State.FETCHING) {
            return; // an answer to a question that was repeated
        }
        if (entries.first() < next) {
            entries = entries.from(next);
        }
        // Entries without the mark of their view would make two journals look different that are the same, or the
        // other way round: the mark may have been lost with a link, or come while a cut was under way.
        boolean isNext = entries.first() == next && m.stamp().equals(group.journal().tag());
        if (isNext && group.journal().continues(entries)) {
            group.journal().append(entries, true);
            takenBytes += entries.run().size();
            progress();
        } else if (isNext && !spans.isEmpty()) {
            fetchEverythingAgain();
        } else {
            group.count("fetched_out_of_order");
        }
    }

    /** A repair has given the next entry's counter to another reading. The running hash does not cover origins, so the place is unknown. */
    private void fetchEverythingAgain() {
        LOG.warn("The journal attributes readings to other hosts than that of {} does, as can happen after a repair: fetching everything again",
                source.id());
        spans = List.of();
        state = State.WAITING;
        group.setHistory(History.NONE); // Without its journal, this peer must not count towards a quorum (attack F4).
        group.cutJournal(0, null);
    }

    void onMark(Member from, Message.FetchedMark m) {
        if (!expects(from, m.context()) || state != State.FETCHING) {
            return;
        }
        ViewMark mark = m.mark();
        if (target != null && mark.id().equals(context)) {
            fail("it has installed " + context + " without this peer");
        } else if (mark.id().isAbove(context)) {
            group.count("absurd_mark"); // of a view that is still to come: with it no view could be installed any more
        } else if (mark.first() == group.journal().last() + 1 && mark.id().isAbove(group.journal().tag())) {
            group.journal().mark(mark);
        }
    }

    void onFetched(Member from, Message.Fetched m) {
        if (!expects(from, m.context()) || m.from() != asked || waitsForDisk) {
            return;
        }
        if (state == State.SAMPLING) {
            onSampleEnd(m);
            return;
        }
        if (state == State.COMPARING) {
            onCompared();
            return;
        }
        if (group.journal().last() >= asked || m.next() == asked) {
            progress(); // else what was fetched fits nowhere, and will not the next time either
        }
        if (!m.matches()) {
            long back = group.journal().boundaryBelow(group.journal().last());
            LOG.warn("The journal differs from that of {} at sequence {} although both come from the same view: "
                    + "fetching again from {}", source.id(), asked - 1, back + 1);
            spans = spans.stream().filter(s -> s.end() <= back).toList();
            state = State.WAITING;
            group.cutJournal(back, null);
            return;
        }
        group.fetch().onPiece(source.id(), group.journal().last(), m.last(), group.now());
        if (group.isHistoryOfWorth()) {
            group.journal().commit(m.committed()); // else a row could be shown and then cut; the view commits it
        }
        if (m.next() != group.journal().last() + 1) {
            fetchNext(Message.Fetch.NO_HASH); // a piece was lost
        } else if (target != null) {
            continueTowards();
        } else if (isNearlyLevel(m.last() - group.journal().last())) {
            finish();
        } else {
            fetchNext(Message.Fetch.NO_HASH);
        }
    }

    /**
     * Whether the rest would arrive soon, or has not become less for a while because the stream is as fast as the link. One
     * answer alone says nothing, as it may hold a burst of small readings before large ones (seed 99073972). A joiner that says
     * too early that it is ready holds the stream in vain.
     */
    private boolean isNearlyLevel(long rest) {
        long got = group.journal().last() + 1 - asked;
        boolean seemsSoon = rest * (group.now() - askedAt) <= got * HOLD_MS;
        boolean soon = rest == 0 || seemsSoon && restSeemedSoon;
        restSeemedSoon = seemsSoon;
        if (rest < leastRest) {
            leastRest = rest;
            nearerAt = group.now();
        }
        boolean nearer = group.now() - nearerAt <= 2 * group.settings().electionTimeoutMs();
        return rest <= NEARLY_LEVEL && (soon || !nearer);
    }

    private void continueTowards() {
        if (group.journal().standing().equals(target)) {
            finish();
        } else if (group.journal().last() >= target.last()) {
            fail("its journal ends at " + group.journal().standing() + " and not at " + target);
        } else {
            fetchNext(Message.Fetch.NO_HASH);
        }
    }

    void onTick() {
        if (state == State.IDLE) {
            return;
        }
        if (state == State.WAITING || state == State.CUTTING || waitsForDisk) {
            if (group.diskHangs()) {
                fail("the disk of this host hangs");
            }
        } else if (group.now() >= giveUpAt) {
            fail("no progress in " + group.settings().electionTimeoutMs() + "ms");
        } else if (group.now() >= retryAt) {
            askAgain();
        }
    }

    void onSourceGone(String reason) {
        if (state != State.IDLE) {
            fail(reason);
        }
    }

    private boolean expects(Member from, ViewId ofContext) {
        boolean asking = state != State.WAITING && state != State.CUTTING;
        return asking && isFrom(from) && context.equals(ofContext);
    }

    /** Whatever comes is a sign that the rest is under way. */
    private void progress() {
        giveUpAt = group.now() + group.settings().electionTimeoutMs();
        waitsCountUntil = group.now() + group.settings().heartbeatTimeoutMs();
        retryAt = group.now() + retryMs;
    }

    private void finish() {
        Listener done = listener;
        cancel();
        done.onLevel();
    }

    private void fail(String reason) {
        Listener failed = listener;
        cancel();
        if (failed != null) {
            failed.onCatchUpFailed("catching up from " + source.id() + ": " + reason);
        }
    }
}
