package sensornet.replication.logbook;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import sensornet.base.Backoff;
import sensornet.model.IdRange;
import sensornet.model.Member;
import sensornet.model.ViewId;
import sensornet.replication.group.GroupView;
import sensornet.replication.wire.Message;

/**
 * Synchronises the logbook with one partner during one view. The protocol is symmetric: each side finds the first position in the other's
 * log that it may lack, pulls events from there, and acknowledges those that are safely on disk. Any message may be lost or duplicated.
 * Runs under the {@link GroupView} monitor.
 */
final class Exchange {
    /** After this long without progress, this peer stops waiting to catch up, so that a stalled partner cannot block alarms. */
    static final long STALL_TIMEOUT_MS = 10_000;
    private static final Backoff RETRY_MS = Backoff.doubling(1_000, 8_000);
    private static final int PAGE = 1_024;
    private static final int MAX_RECEIPTS = 64;
    /** The highest origin, unsigned. */
    private static final long LAST_ORIGIN = -1;

    /** A pending acknowledgement: the partner's events before position {@code remoteEnd} are in this peer's log before {@code localEnd}. */
    private record Receipt(long remoteEnd, long localEnd) {
    }

    private final GroupView group;
    private final Replication replication;
    private final EventLog log;
    private final Member partner;
    private final ViewId view;

    // State for receiving events from the partner.
    /** While the two logs are compared, the first origin that is still to be compared. */
    private long comparingFrom;
    private boolean comparing = true;
    /** The next position to pull from the partner's log. This peer has received all events before it. */
    private long next = Long.MAX_VALUE;
    private boolean pullDue;
    private boolean complete;
    private boolean givenUp;
    /** Whether a received event was rejected. If so, no later position may be acknowledged. */
    private boolean refused;
    private final Deque<Receipt> receipts = new ArrayDeque<>();
    private long reported;
    private long progressAt;

    // State for sending events to the partner.
    /** The partner's unanswered pull request, or null. */
    private Message.LogbookPull pull;
    private boolean reading;
    private boolean heard;
    /** The events in this peer's log from this position up to {@link #echoTo} came from the partner, and need not be sent back. */
    private long echoFrom;
    private long echoTo;
    private long acknowledged;
    /** The last time at which the partner acknowledged new events, or had none left to acknowledge. */
    private long answeredAt;

    private long retryMs = RETRY_MS.first();
    private long retryAt;

    Exchange(GroupView group, Replication replication, EventLog log, Member partner) {
        this.group = group;
        this.replication = replication;
        this.log = log;
        this.partner = partner;
        this.view = group.view().id();
        progressAt = group.now();
        resetRetry();
    }

    /** Returns a new exchange with the same partner, which starts over by comparing the logs. */
    Exchange restarted() {
        return new Exchange(group, replication, log, partner);
    }

    /** Returns whether this peer has received the partner's backlog (see {@link #isComplete}), or has given up waiting for it. */
    boolean isCaughtUp() {
        return complete || givenUp;
    }

    /** Returns whether this peer has received the partner's whole log, as it was once the partner had stopped waiting for others. */
    boolean isComplete() {
        return complete;
    }

    /** Returns whether replication has stalled in either direction. The cause may be either end, or a peer behind the hub. */
    boolean isStuck() {
        return (!complete && group.now() - progressAt >= STALL_TIMEOUT_MS)
                || (acknowledged < log.end() && group.now() - answeredAt >= STALL_TIMEOUT_MS);
    }

    /** Returns the position before which the partner, and the peers it relays for, have this peer's events on disk. */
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

    /** Sends or resends the current request: a page of ids while comparing logs, or else a pull if the write queue has room. */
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
        boolean isProgress = m.next() > next || (m.complete() && !complete);
        if (comparing || m.from() != next || m.next() < next || !isProgress) {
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

    /**
     * Acknowledges the partner's events that are safely stored, and retries a postponed pull.
     *
     * @param safe the position in this peer's log before which this peer and its other partners have all events on disk
     */
    void report(long safe) {
        long before = reported;
        while (!receipts.isEmpty() && receipts.peek().localEnd() <= safe) {
            reported = receipts.remove().remoteEnd();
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
            echoTo = echoFrom; // The partner may have lost events that it sent earlier, so stop skipping them.
            IdSet held = new IdSet();
            m.ranges().forEach(held::add);
            long position = log.firstMissing(held, m.fromOrigin(), m.toOrigin());
            group.send(partner, new Message.LogbookStart(view, m.fromOrigin(), m.toOrigin(), position));
        }
        if (!heard && comparing) {
            request(); // Ask again, since the first request may have arrived before the partner installed the view.
        }
        heard = true;
    }

    /**
     * Answers the partner's pending pull if there are new events, or if the partner has yet to learn that it has caught up.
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
                pull = null; // The read failed. The partner retries its pull after a delay.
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
            resetRetry();
        }
        if (m.asks()) {
            repeat(false);
        }
    }

    // ---- repair

    /** Resends the current request and the last acknowledgement. If {@code asks} is true, the partner does the same. */
    void repeat(boolean asks) {
        request();
        group.send(partner, new Message.LogbookStored(view, reported, asks));
    }

    /** Retries with backoff unless both logs are in sync. Returns true on the tick at which this peer gives up waiting to catch up. */
    boolean onTick() {
        if (complete && acknowledged == log.end()) {
            resetRetry();
        } else if (group.now() >= Math.max(retryAt, progressAt + RETRY_MS.first())) {
            retryMs = RETRY_MS.after(retryMs);
            retryAt = group.now() + retryMs;
            repeat(true);
        }
        boolean givesUp = !isCaughtUp() && group.now() - progressAt >= STALL_TIMEOUT_MS;
        givenUp |= givesUp;
        return givesUp;
    }

    private void resetRetry() {
        answeredAt = group.now();
        retryMs = RETRY_MS.first();
        retryAt = group.now() + retryMs;
    }
}
