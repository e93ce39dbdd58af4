package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import sensornet.alarm.Notice;
import sensornet.base.BoundedMap;
import sensornet.internal.message.Errand;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.notify.Receipt;
import sensornet.notify.delivery.Delivery.Send;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * The connection check of one channel: this host tries daily, without a message, whether it could send. Only the host with the turn sends,
 * so a wrong password on another would first show in the night when that one has to take over. This class says when to check, and what
 * the result of a check or of a message does to the host's {@link SendFault}.
 */
final class ConnectionCheck {
    private static final long FIRST_MS = 5_000;
    private static final long SOON_MS = 2_000;
    private static final long DAY_MS = 86_400_000;
    private static final long RETRY_MS = 10_000;
    private static final long MAX_RETRY_MS = 60_000;
    /** Servers lock out an address that keeps giving a wrong password, and all hosts may share that address. */
    private static final long MAX_REFUSED_MS = 3_600_000;
    private static final int REFUSED_GROWTH = 6;
    private static final int MAX_TESTS = 1_000;

    private final Logbook logbook;
    private final LocalChannel local;
    /** {@link StepTimer#NEVER} before the first step. */
    private long dueAt = StepTimer.NEVER;
    private final long staggerMs;
    private boolean isRunning;
    /** The pause after the last failure; 0 while the way works. */
    private long pauseMs;
    /** The logical clock of the newest fault of the group that a check has seen. */
    private long newestFault;
    /** The tests that wait for the check under way. */
    private List<AlarmMessages> asking = List.of();
    /** By id. A full logbook may not have taken the answer. */
    private final Map<String, Boolean> answered = BoundedMap.of(MAX_TESTS);
    private SendResult lastResult = SendResult.SENT;
    private long lastResultAt = StepTimer.AT_ONCE;

    /** @param staggerMs puts off the first check and the daily ones */
    ConnectionCheck(Logbook logbook, LocalChannel local, long staggerMs) {
        this.logbook = logbook;
        this.local = local;
        this.staggerMs = staggerMs;
    }

    private static String key(String test, String channel, String host) {
        return "proof " + Notice.digest(test + " " + channel + " " + host);
    }

    /**
     * Once a test message is sent, the other hosts check their connections. Its sender has shown more than a check can, and so checks only
     * if the channel has buttons.
     */
    private static boolean owesCheck(ChannelState channel, Receipt receipt, String host) {
        return receipt.status() == Receipt.Status.SENT && (!receipt.host().equals(host) || channel.traits.hasButtons());
    }

    /** The receipt of a test, and once it is sent, one for each other host that has failed or still owes its check. */
    static List<Receipt> receipts(ChannelState channel, Notice test, DeliveryState state) {
        Receipt first = channel.receipt(test);
        if (first.status() != Receipt.Status.SENT) {
            return List.of(first);
        }
        List<Receipt> receipts = new ArrayList<>(List.of(first));
        for (Seen<ChannelOffer> host : channel.rotation.hosts) {
            Seen<SendRecord> refusal = channel.refusal(test, host);
            Seen<DoneMark> mark = state.marks.get(key(test.alarm(), channel.spec.id(), host.host()));
            String checked = mark == null ? "" : mark.value().value();
            String fault = refusal == null ? checked : refusal.value().problem();
            if (!fault.isEmpty() && !host.host().equals(first.host())) {
                receipts.add(new Receipt(channel.spec.id(), Receipt.Status.FAILED, host.host(), fault));
            } else if (fault.isEmpty() && mark == null && host.value().checksConnections() && owesCheck(channel, first, host.host())) {
                receipts.add(new Receipt(channel.spec.id(), Receipt.Status.WAITING, host.host(), "has not proved its way to the channel"));
            }
        }
        return receipts;
    }

    Optional<Send> next(DeliveryState state, StepTimer timer) {
        // The cause may be the uplink, which all hosts and channels share: so look now, not tomorrow.
        long newest = state.faults.stream().filter(fault -> fault.value().isFoundByCheck()).mapToLong(Seen::clock).max().orElse(0);
        if (dueAt == StepTimer.NEVER || (newest > newestFault && pauseMs == 0)) {
            checkBy(firstAt(timer.now));
        }
        newestFault = Math.max(newestFault, newest);
        ChannelState channel = state.channels.get(local.spec.id());
        return channel == null ? Optional.empty()
                : begin(channel, unansweredTests(state, timer.now), Math.min(dueAt, local.reconnectDelay.checkAt()), timer);
    }

    long firstAt(long now) {
        return now + FIRST_MS + staggerMs;
    }

    long dailyAt(long now) {
        return now + DAY_MS + staggerMs;
    }

    void checkBy(long time) {
        dueAt = Math.min(dueAt, time);
    }

    /** Begins a check if that time has come, or if tests wait for it. */
    Optional<Send> begin(ChannelState channel, List<AlarmMessages> tests, long at, StepTimer timer) {
        long checkAt = Math.max(local.holdEndsAt(channel), tests.isEmpty() ? at : StepTimer.AT_ONCE);
        timer.lookAgainAt(checkAt);
        if (isRunning || !timer.isDue(checkAt)) {
            return Optional.empty();
        }
        isRunning = true;
        asking = tests;
        return Optional.of(new Send(local.spec, List.of(), List.of(), new Errand.Prove()));
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Those that wait for this host's word on this channel. */
    List<AlarmMessages> unansweredTests(DeliveryState state, long now) {
        ChannelState channel = state.channels.get(local.spec.id());
        String self = state.roster.self();
        return state.alarms.stream().filter(alarm -> alarm.isTest() && now - alarm.last().at() < ChannelState.TEST_MS)
                .filter(test -> !answered.containsKey(test.id()) && !state.marks.containsKey(key(test.id(), local.spec.id(), self)))
                .filter(test -> channel != null && owesCheck(channel, channel.receipt(test.last().value()), self)).toList();
    }

    /** Returns the marks that tell those tests of that result. */
    List<Edit> answer(List<AlarmMessages> tests, SendResult result, long offer) {
        tests.forEach(test -> answered.put(test.id(), true));
        return tests.stream().map(test -> new DoneMark(test.id(), problem(result, offer)).edit(key(test.id(), local.spec.id(), self())))
                .toList();
    }

    private String problem(SendResult result, long offer) {
        if (!result.isSent()) {
            return Notice.line(result.problem(), Turn.MAX_PROBLEM);
        }
        return own(offer).filter(known -> !known.isFoundByCheck()).map(known -> SendProblem.EARLIER + known.problem()).orElse("");
    }

    /** Of the last check or test message. */
    SendResult lastResult() {
        return lastResult;
    }

    /** Whether the last result may answer a test of that time. A good one may be older by {@code graceMs}. */
    boolean hasResultFor(long time, long graceMs) {
        return lastResultAt >= time - (lastResult.isSent() ? graceMs : 0);
    }

    /** Returns what the check changes, and the answers to the tests that have asked for it. */
    List<Edit> finished(SendResult result, long offer, long now) {
        Optional<SendFault> own = own(offer);
        List<Edit> edits = new ArrayList<>();
        SendFault found = fault(result, offer, true, "");
        if (result.isSent()) {
            edits.addAll(ended(own.filter(SendFault::isFoundByCheck), other -> false));
            pauseMs = 0;
            dueAt = result.retryAfterMs() > 0 ? now + result.retryAfterMs() : dailyAt(now);
        } else {
            // One failure may be a blip, unless the service has said no. And what a test has shown, all views must show.
            boolean counts = pauseMs > 0 || !asking.isEmpty() || found.isRefusal();
            if (counts && own.map(known -> replaces(found, known)).orElse(true)) {
                edits.add(found.edit(self()));
            }
            pauseMs = switch (result.verdict()) {
                case FORBIDDEN -> DAY_MS;
                // Repeated logins get a host banned. But a 404 may be a proxy's while its server restarts, and the ping waits.
                case REFUSED -> SendProblem.parse(result.problem()).httpStatus() == 404 ? MAX_RETRY_MS
                        : Math.max(MAX_RETRY_MS, Math.min(MAX_REFUSED_MS, pauseMs * REFUSED_GROWTH));
                default -> Math.max(RETRY_MS, Math.min(MAX_RETRY_MS, pauseMs * 2));
            };
            dueAt = now + Math.max(pauseMs, Turn.holdMs(result));
        }
        isRunning = false;
        local.reconnectDelay.checkEnded(result, now);
        lastResult = result;
        lastResultAt = now;
        edits.addAll(answer(asking, result, offer));
        asking = List.of();
        return edits;
    }

    /** Whether the fault that a check has just found is written over the one that the logbook has. */
    private static boolean replaces(SendFault found, SendFault known) {
        if (known.isFoundByCheck()) {
            // The text of an earlier check stays. A server's words may hold the time of day, and each new text would be an event.
            return found.isRefusal() != known.isRefusal();
        }
        // A message was refused, say as spam, which no check can see. If a timeout replaced that, the next good check would clear both.
        return !known.isRefusal() || found.problem().equals(known.problem());
    }

    /** After a failure the next host takes over, and the channel looks well: so check now. After a pause, alarms need the requests. */
    void checkSoonAfter(SendResult result, long now) {
        boolean isFirstFailure = !result.isSent() && pauseMs == 0;
        boolean mayAskSoon = result.verdict() != Verdict.FORBIDDEN && !result.isTooMany() && Turn.holdMs(result) < RETRY_MS;
        if (isFirstFailure && mayAskSoon) {
            checkBy(now + SOON_MS);
        }
    }

    /** Any other request has ended. Returns what it changes: only a message or a ping says how an alarm would fare. */
    List<Edit> observe(Send send, SendResult result, long offer, long now) {
        checkSoonAfter(result, now);
        if (send.errand() != null && !(send.errand() instanceof Errand.Tell)) {
            return List.of();
        }
        Optional<SendFault> own = own(offer);
        // A busy server shows nothing about this host, and the test is tried again.
        String test = send.notices().stream().filter(notice -> notice.state() == Notice.State.TEST && !Turn.isBriefPause(result))
                .map(Notice::alarm).findAny().orElse("");
        if (!test.isEmpty()) {
            lastResult = result;
            lastResultAt = now;
        }
        if (result.isSent()) {
            pauseMs = 0;
            // The passing fault of a host that had the turn before was a blip, unless this very test has shown it.
            return ended(own, other -> !other.isFoundByCheck() && !other.isRefusal() && (test.isEmpty() || !test.equals(other.test())));
        }
        SendFault found = fault(result, offer, false, test);
        boolean isKnown = own.filter(known -> known.problem().equals(found.problem())
                && (known.isFoundByCheck() || known.test().equals(test)))
                .isPresent();
        return isKnown ? List.of() : List.of(found.edit(self()));
    }

    /**
     * Removes this host's fault, and those of other hosts that are over. A fault with the same text as ours is taken to have had the same
     * cause. If that is wrong, the next try of its host writes it again.
     */
    private List<Edit> ended(Optional<SendFault> own, Predicate<SendFault> isOver) {
        return logbook.all(SendFault.KIND).stream().filter(event -> SendFault.of(event)
                .filter(other -> other.channel().equals(local.spec.id())
                        && (isOver.test(other) || (own.isPresent() && own.get().problem().equals(other.problem())))).isPresent())
                .map(event -> Edit.remove(SendFault.KIND, event.key())).toList();
    }

    private SendFault fault(SendResult result, long offer, boolean isFoundByCheck, String test) {
        return new SendFault(local.spec.id(), offer, Notice.line(result.problem(), Turn.MAX_PROBLEM), result.verdict() != Verdict.FAILED,
                isFoundByCheck, test);
    }

    /** From the logbook, since two requests may end between two readings. */
    private Optional<SendFault> own(long offer) {
        return logbook.get(SendFault.KIND, SendFault.key(local.spec.id(), self())).flatMap(SendFault::of)
                .filter(fault -> fault.offer() == offer);
    }

    private String self() {
        return logbook.roster().self();
    }
}
