package sensornet.replication.group;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.JournalRecord;
import sensornet.model.Member;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.StoreEvents.ReadResult;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.wire.Message;

/**
 * Serves the journal to peers that catch up. Each piece belongs to the view or round that is in force at both ends of the
 * disk read, and stops with it: a source that has promised something else may be cutting its journal (attack F9c).
 *
 * <p>A question of 30 bytes costs a read of the disk and a piece of the journal, so only peers that the group has
 * accepted are served. There is one read at a time in all. The askers take turns, each with its newest question, and an asker is
 * skipped while its link has not taken the piece before.
 *
 * <p>While a fast asker parses a piece, a leader reads the next one ahead. It holds one such piece at most, and sends it only on request.
 *
 * <p>See "State transfer" in docs/internals/protocol.md.
 */
final class FetchServer {
    /** A piece takes a slow link between these times: what shares the link, as heartbeats do, waits no longer. */
    private static final long QUICK_MS = 250;
    private static final long SLOW_MS = 500;
    /** Of a way there and back: more than that is a slow line, not a long one. */
    private static final long FAR_MS = 1_000;
    private static final int MIN_PIECE = 4 * 1024;
    private static final int MAX_PIECE = 256 * 1024;
    /** For an asker that has the source to itself. With several, such pieces could fill the send queues. */
    private static final int MAX_LONE_PIECE = 1024 * 1024;
    private static final int LINES_IN_A_PIECE = 8;
    /** Of bytes on their way to an asker; above it the next piece waits. */
    private static final long MAX_BACKLOG = 16 * 1024;

    /** A peer that catches up, and how much of the journal its link takes at a time. */
    private static final class Asker {
        final Member member;
        /** Its newest question, null if that was taken up. */
        Message.Fetch question;
        /** Its newest question, null if that was answered. */
        Message.Fetch unanswered;
        int piece = MIN_PIECE;
        /** Where it asks on, if it has got the piece before. */
        long next;
        long answeredAt;
        /** Whether the piece before was asked for in its turn, and once: else the time says nothing. */
        boolean timed;
        /** How long the smallest piece takes: a long way does not get shorter by smaller pieces. */
        long distance;

        Asker(Member member) {
            this.member = member;
        }

        void ask(Message.Fetch m, long now, int most) {
            question = m;
            unanswered = m;
            if (m.from() != next) { // it begins, or compares a single place, or has lost something, or asks again
                piece = MIN_PIECE;
                timed = false;
            } else if (timed) {
                resize(now - answeredAt);
            } else {
                timed = true;
            }
            piece = Math.min(most, piece);
        }

        private void resize(long took) {
            if (piece == MIN_PIECE) {
                distance = Math.min(took, FAR_MS);
            }
            if (took - distance < QUICK_MS) {
                piece *= 2;
            } else if (took - distance > SLOW_MS) {
                piece = Math.max(MIN_PIECE, piece / 2);
            }
        }
    }

    private record Reading(Asker asker, ViewId context, int piece, boolean requested) {
        @Override
        public String toString() {
            return piece + " bytes for " + asker.member + " in " + context;
        }
    }

    private final GroupView group;
    private final SelfDescription self;
    private final Admission admission;
    private final Round round;
    /** In the order of their turns. No more than there are peers that may ask. */
    private final Map<Identity, Asker> askers = new LinkedHashMap<>();
    private final Throttle refusals = new Throttle(200);
    private Reading reading;
    private Asker servedLast;
    /** The piece that was read before it was requested, or null. */
    private ReadResult ahead;

    FetchServer(GroupView group, SelfDescription self, Admission admission, Round round) {
        this.group = group;
        this.self = self;
        this.admission = admission;
        this.round = round;
    }

    void onFetch(Member from, Message.Fetch m) {
        if (!serves(m.context()) || m.from() > group.journal().last() + 1) {
            refuse(from, "fetch_of_another_view");
            return;
        }
        if (!mayAsk(from.identity())) {
            refuse(from, "fetch_of_a_stranger");
            return;
        }
        Asker asker = askers.get(from.identity());
        if (asker == null) {
            askers.keySet().removeIf(other -> !mayAsk(other));
            asker = new Asker(from);
            askers.put(from.identity(), asker);
        } else if (m.equals(asker.unanswered)) {
            sayWait(from);
            return;
        } else if (asker.question != null) {
            group.count("fetch_replaced");
        }
        asker.ask(m, group.now(), asker == servedLast ? MAX_LONE_PIECE : MAX_PIECE);
        readNext();
    }

    /** The read waits behind the flushes of a slow disk. That says nothing about the link, so the size of the pieces stays. */
    private void sayWait(Member asker) {
        if (!group.diskHangs() && refusals.allows(asker.identity(), group.now())) {
            group.send(asker, new Message.Wait());
        }
    }

    /**
     * The view in force, the own round, or the round that was promised: in all of them the journal is not cut. A
     * newcomer does not serve: its promise belongs to a view that it gave up, and its journal may have been replaced since.
     */
    private boolean serves(ViewId context) {
        boolean newcomer = group.phase() == Phase.SEARCHING || group.phase() == Phase.JOINING;
        return context.equals(group.promised()) && !newcomer && !group.journal().cutting();
    }

    /** A leader serves its members and the joiners it answered, a coordinator the peers of its round, all others their leader. */
    private boolean mayAsk(Identity peer) {
        if (group.leading()) {
            return group.view().contains(peer) || admission.isJoining(peer);
        }
        return round.underWay() ? round.takesPart(peer) : group.promised().leader().equals(peer);
    }

    void onTick() {
        if (ahead != null && !isStillServed((Reading) ahead.tag())) {
            ahead = null;
        }
        readNext();
    }

    private void readNext() {
        if (reading != null) {
            return;
        }
        for (Iterator<Asker> i = askers.values().iterator(); i.hasNext();) {
            Asker asker = i.next();
            Message.Fetch question = asker.question;
            if (question == null) {
                continue;
            }
            if (!serves(question.context()) || !mayAsk(asker.member.identity())) {
                i.remove();
                refuseLate(asker);
            } else if (group.waitingFor(asker.member) <= MAX_BACKLOG) {
                i.remove();
                askers.put(asker.member.identity(), asker); // behind the others
                read(asker, question);
                return;
            }
        }
    }

    private void read(Asker asker, Message.Fetch question) {
        asker.question = null;
        servedLast = asker;
        Reading requested = new Reading(asker, question.context(), asker.piece, true);
        ReadResult ready = ahead;
        ahead = null;
        if (ready != null && fits(ready, question)) {
            answer(requested, ready);
            readNext();
            return;
        }
        reading = requested;
        if (question.from() == Message.Fetch.BASE) {
            group.journal().read(new StoreOp.ReadBase(reading));
            return;
        }
        group.journal().read(new StoreOp.Read(question.from(), question.hash(), asker.piece, reading));
    }

    /** A question with a hash always goes to the disk, which compares that hash. */
    private static boolean fits(ReadResult ready, Message.Fetch question) {
        ViewId context = ((Reading) ready.tag()).context();
        return question.equals(new Message.Fetch(context, ready.from(), Message.Fetch.NO_HASH));
    }

    /** Only a leader reads ahead: its journal just grows during its view, so the piece cannot become outdated. */
    private void readAhead(Reading done) {
        Asker asker = done.asker();
        boolean isFastAndAlone = done.piece() == MAX_LONE_PIECE;
        if (isFastAndAlone && group.leading() && asker.next <= group.journal().last()) {
            reading = new Reading(asker, done.context(), done.piece(), false);
            group.journal().read(new StoreOp.Read(asker.next, Message.Fetch.NO_HASH, done.piece(), reading));
        }
    }

    void onRead(ReadResult read) {
        end((Reading) read.tag(), done -> {
            if (done.requested()) {
                answer(done, read);
            } else {
                ahead = read;
            }
        });
    }

    void onBase(Object tag, Base base) {
        end((Reading) tag, done -> {
            done.asker().unanswered = null;
            if (base != null) { // else this journal was cut meanwhile, and the asker asks again
                BaseTransfer.send(base, done.context(), line -> group.send(done.asker().member, line));
            }
        });
    }

    private void end(Reading done, Consumer<Reading> answer) {
        reading = null;
        group.journal().onRead();
        Member to = done.asker().member;
        if (askers.get(to.identity()) == done.asker()) { // else it is gone
            if (isStillServed(done)) {
                answer.accept(done);
            } else {
                askers.remove(to.identity());
                refuseLate(done.asker());
            }
        }
        readNext();
    }

    private boolean isStillServed(Reading done) {
        return serves(done.context()) && mayAsk(done.asker().member.identity());
    }

    private void answer(Reading done, ReadResult read) {
        Asker asker = done.asker();
        asker.unanswered = null;
        long trimmed = group.journal().trimmed();
        if (read.from() <= trimmed) {
            group.send(asker.member, new Message.Trimmed(done.context(), read.from(), trimmed, group.journal().viewAt(trimmed)));
            return;
        }
        asker.next = sendRecords(done, read);
        asker.answeredAt = group.now();
        group.send(asker.member, new Message.Fetched(done.context(), read.from(), asker.next, group.journal().last(),
                group.journal().committed(), read.matches()));
        readAhead(done);
    }

    /**
     * A run can be longer than the piece. It goes out in several lines then, so that something arrives all the time, over
     * whatever link, and the asker sees that it gets on.
     *
     * @return the first sequence number that was not sent
     */
    private long sendRecords(Reading done, ReadResult read) {
        Member to = done.asker().member;
        int left = done.piece();
        for (JournalRecord each : read.records()) {
            if (each instanceof ViewMark mark) {
                group.send(to, new Message.FetchedMark(done.context(), mark));
            } else if (each instanceof Entries entries) {
                ViewId stamp = group.journal().viewAt(entries.first());
                long next = entries.first();
                while (next <= entries.last()) {
                    if (left <= 0) {
                        return next;
                    }
                    Entries rest = entries.from(next);
                    Entries line = rest.upTo(Math.min(rest.last(), next + inALine(rest, done.piece()) - 1));
                    group.send(to, new Message.FetchedEntries(done.context(), stamp, line));
                    left -= line.run().size();
                    next = line.last() + 1;
                }
            }
        }
        return read.next();
    }

    private static long inALine(Entries entries, int piece) {
        return Math.max(1, (long) entries.run().count() * (piece / LINES_IN_A_PIECE) / entries.run().size());
    }

    void onGone(Identity peer) {
        askers.remove(peer);
    }

    /** The view or round of the question ended while it waited. A leader has already made its joiners a new offer. */
    private void refuseLate(Asker asker) {
        if (!group.leading()) {
            refuse(asker.member, "fetch_of_another_view");
        }
    }

    private void refuse(Member asker, String reason) {
        group.count(reason);
        if (!round.invites(asker.identity()) && refusals.allows(asker.identity(), group.now())) {
            self.tellStale(asker);
        }
    }
}
