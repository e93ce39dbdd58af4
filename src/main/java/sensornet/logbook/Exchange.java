package sensornet.logbook;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import sensornet.group.GroupView;
import sensornet.model.IdRange;
import sensornet.model.Member;
import sensornet.model.ViewId;
import sensornet.wire.Message;

/**
 * The exchange of events with one partner during one view. Both ends do the same: each finds the first position of the other's log
 * that it may lack, pulls from there on, and says how much of it is safe. Any message may be lost or come twice.
 */
final class Exchange {
    /** A partner that has brought nothing for so long is not waited for any more. Alarms must not depend on it. */
    static final long PATIENCE_MS = 10_000;
    private static final long FIRST_RETRY_MS = 1_000;
    private static final long LAST_RETRY_MS = 8_000;
    private static final int PAGE = 1_024;
    private static final int MAX_RECEIPTS = 64;
    /** The highest origin, unsigned. */
    private static final long LAST_ORIGIN = -1;

    /** The partner's events before {@code theirs} are among this peer's events before {@code ours}. */
    private record Receipt(long theirs, long ours) {
    }

    private final GroupView group;
    private final Replication replication;
    private final EventLog log;
    private final Member partner;
    private final ViewId view;

    // This peer as the receiver.
    /** While the two logs are compared, the first origin that is still to be compared. */
    private long comparingFrom;
    private boolean comparing = true;
    /** This peer holds the partner's events before this position. */
    private long next = Long.MAX_VALUE;
    private boolean pullDue;
    private boolean complete;
    private boolean givenUp;
    /** An event was not taken, so nothing after it may be reported as safe. */
    private boolean refused;
    private final Deque<Receipt> receipts = new ArrayDeque<>();
    private long reported;
    private long progressAt;

    // This peer as the sender.
    /** The request that waits for an answer, or null. */
    private Message.LogbookPull pull;
    private boolean reading;
    private boolean heard;
    /** The own events between these positions came from the partner, and need not go back. */
    private long echoFrom;
    private long echoTo;
    private long acknowledged;
    /** When the partner last owed no acknowledgement, or gave one. */
    private long answeredAt;

    private long retryMs = FIRST_RETRY_MS;
    private long retryAt;

    Exchange(GroupView group, Replication replication, EventLog log, Member partner) {
        this.group = group;
        this.replication = replication;
        this.log = log;
        this.partner = partner;
        this.view = group.view().id();
        progressAt = group.now();
        putOffRetry();
    }

    /** An exchange with the same partner that begins by comparing the logs. */
    Exchange anew() {
        return new Exchange(group, replication, log, partner);
    }

    /** Whether this peer holds all that the partner and those behind it held when the view began, or waits for that no more. */
    boolean isCaughtUp() {
        return complete || givenUp;
    }

    /** As {@link #isCaughtUp}, but to have given up does not count. */
    boolean isComplete() {
        return complete;
    }

    /** Whether events have been waiting in either direction, and none got through. The fault may be on either end, or behind one. */
    boolean isStuck() {
        return (!complete && group.now() - progressAt >= PATIENCE_MS)
                || (acknowledged < log.end() && group.now() - answeredAt >= PATIENCE_MS);
    }

    /** The partner and those behind it have this peer's events before this position on disk. */
    long acknowledged() {
        return acknowledged;
    }

    void onMessage(Message.OfLogbook message) {
        if (message instanceof Message.LogbookHave m) {
            onHave(m);
        } else if (message instanceof Message.LogbookStart m) {
            onStart(m);
        } else if (message instanceof Message.LogbookPull m) {
            pull = m.next() <= log.end() ? m : null;
        } else if (message instanceof Message.LogbookEvents m) {
            onEvents(m);
        } else if (message instanceof Message.LogbookStored m) {
            onStored(m);
        }
    }

    // ---- receiving

    /** Sends the request that is due now, or sends it again. */
    void request() {
        if (comparing) {
            List<IdRange> page = log.held().ranges(comparingFrom, PAGE);
            long to = page.size() < PAGE ? LAST_ORIGIN : page.get(PAGE - 1).origin();
            group.send(partner, new Message.LogbookHave(view, log.digest(), comparingFrom, to, page));
        } else {
            pullDue = !replication.hasRoom();
            if (!pullDue) {
                group.send(partner, new Message.LogbookPull(view, next, complete));
            }
        }
    }

    private void onStart(Message.LogbookStart m) {
        if (!comparing || m.fromOrigin() != comparingFrom || Long.compareUnsigned(m.toOrigin(), comparingFrom) < 0) {
            return;
        }
        next = Math.min(next, m.position());
        comparing = m.toOrigin() != LAST_ORIGIN;
        comparingFrom = m.toOrigin() + 1;
        onProgress();
    }

    private void onEvents(Message.LogbookEvents m) {
        boolean isNews = m.next() > next || (m.complete() && !complete);
        if (comparing || m.from() != next || m.next() < next || !isNews) {
            return;
        }
        if (!replication.hasRoom()) {
            pullDue = true;
            return;
        }
        long before = log.end();
        for (String event : m.events()) {
            refused |= !replication.receive(event);
        }
        if (log.end() > before) {
            echoFrom = echoTo == before ? echoFrom : before;
            echoTo = log.end();
        }
        next = m.next();
        complete |= m.complete();
        onProgress();
    }

    private void onProgress() {
        if (!comparing && !refused) {
            if (receipts.size() == MAX_RECEIPTS) {
                receipts.removeLast();
            }
            receipts.add(new Receipt(next, log.end()));
        }
        progressAt = group.now();
        request();
    }

    /** @param safe this peer and its other partners have its events before this position on disk */
    void report(long safe) {
        long before = reported;
        while (!receipts.isEmpty() && receipts.peek().ours() <= safe) {
            reported = receipts.remove().theirs();
        }
        if (reported > before) {
            group.send(partner, new Message.LogbookStored(view, reported, false));
        }
        if (pullDue) {
            request();
        }
    }

    // ---- sending

    private void onHave(Message.LogbookHave m) {
        if (m.fromOrigin() == 0 && m.digest() == log.digest()) {
            group.send(partner, new Message.LogbookStart(view, 0, LAST_ORIGIN, log.end()));
        } else {
            echoTo = echoFrom; // the partner may have lost what it once sent
            IdSet held = new IdSet();
            m.ranges().forEach(held::add);
            long position = log.firstMissing(held, m.fromOrigin(), m.toOrigin());
            group.send(partner, new Message.LogbookStart(view, m.fromOrigin(), m.toOrigin(), position));
        }
        if (!heard && comparing) {
            request(); // the first one may have come before the partner had installed the view
        }
        heard = true;
    }

    /**
     * Answers the waiting request, if there is anything to say.
     *
     * @param settled whether this peer has caught up with its other partners
     */
    void serve(boolean settled) {
        if (pull == null || reading) {
            return;
        }
        long from = pull.next();
        if (from >= echoFrom && from < echoTo) {
            answer(echoTo, List.of(), settled);
        } else if (from < log.stored()) {
            reading = true;
            replication.read(this, from);
        } else if (from < log.end() || (settled && !pull.caughtUp())) {
            List<String> events = log.unwrittenFrom(from);
            answer(from + events.size(), events, settled);
        }
    }

    void onRead(long from, List<String> events, boolean settled) {
        reading = false;
        if (pull != null && pull.next() == from) {
            if (events.isEmpty()) {
                pull = null; // the partner asks again, after a pause
            } else {
                answer(from + events.size(), events, settled);
            }
        }
    }

    private void answer(long upTo, List<String> events, boolean settled) {
        group.send(partner, new Message.LogbookEvents(view, pull.next(), upTo, settled && upTo == log.end(), events));
        pull = null;
    }

    private void onStored(Message.LogbookStored m) {
        if (m.upTo() > acknowledged && m.upTo() <= log.end()) {
            acknowledged = m.upTo();
            putOffRetry();
        }
        if (m.asks()) {
            repeat(false);
        }
    }

    // ---- repair

    /** Says the last words again. With {@code asks}, the partner does so too. */
    void repeat(boolean asks) {
        request();
        group.send(partner, new Message.LogbookStored(view, reported, asks));
    }

    /** Returns whether the partner was given up just now. Nothing is sent while both ends are level. */
    boolean onTick() {
        if (complete && acknowledged == log.end()) {
            putOffRetry();
        } else if (group.now() >= Math.max(retryAt, progressAt + FIRST_RETRY_MS)) {
            retryMs = Math.min(LAST_RETRY_MS, 2 * retryMs);
            retryAt = group.now() + retryMs;
            repeat(true);
        }
        boolean givesUp = !isCaughtUp() && group.now() - progressAt >= PATIENCE_MS;
        givenUp |= givesUp;
        return givesUp;
    }

    private void putOffRetry() {
        answeredAt = group.now();
        retryMs = FIRST_RETRY_MS;
        retryAt = group.now() + retryMs;
    }
}
