package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import sensornet.base.Backoff;
import sensornet.base.BoundedMap;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.Delivery.Send;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.Errand;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Checks daily, without sending a message, whether this host could send on one channel. Only the host with the turn sends, so a wrong
 * password on another host would otherwise go unnoticed until that host has to take over. This class schedules the checks, and updates the
 * host's {@link SendFault} from the results of checks and messages.
 */
final class ConnectionCheck {
    private static final long FIRST_DELAY_MS = 5_000;
    private static final long SOON_MS = 2_000;
    private static final long DAY_MS = 86_400_000;
    private static final Backoff RETRY_MS = Backoff.doubling(10_000, 60_000);
    /** The backoff after {@code REFUSED}. Repeating a wrong password can get the hosts' shared IP address banned. */
    private static final Backoff REFUSED_MS = new Backoff(RETRY_MS.max(), 6, 3_600_000);
    private static final int MAX_TESTS = 1_000;
    private static final SendProblem UNCHECKED = SendProblem.of("has not proved its way to the channel");

    private final Logbook logbook;
    private final LocalChannel local;
    /** The steady time of the next check, or {@link StepTimer#NEVER} until one is scheduled. */
    private long dueAt = StepTimer.NEVER;
    private final long staggerMs;
    private boolean isRunning;
    /** The backoff after the last failed check, or 0 while the connection works. */
    private long backoffMs;
    /** The logical clock of the newest fault that a connection check has found, on any host or channel. */
    private long newestFaultClock;
    /** The test messages that are waiting for the result of the running check. */
    private List<AlarmMessages> waitingTests = List.of();
    /** The ids of the tests that this host has answered. Kept in memory because a full logbook may have rejected the answer. */
    private final Map<String, Boolean> answered = BoundedMap.of(MAX_TESTS);
    private SendResult lastResult = SendResult.SENT;
    private long lastResultAt = StepTimer.AT_ONCE;

    /** @param staggerMs an extra delay before the first check and each daily check */
    ConnectionCheck(Logbook logbook, LocalChannel local, long staggerMs) {
        this.logbook = logbook;
        this.local = local;
        this.staggerMs = staggerMs;
    }

    private static String key(String test, String channel, String host) {
        return "proof " + Notice.digest(test + " " + channel + " " + host);
    }

    /**
     * Returns whether a test message requires the host to check its connection. Once the message is sent, all other hosts check. The sender
     * has already shown that it can send, so it checks only if the channel has buttons.
     */
    private static boolean owesCheck(ChannelState channel, Receipt receipt, String host) {
        return receipt.status() == Receipt.Status.SENT && (!receipt.host().equals(host) || channel.traits.hasButtons());
    }

    /**
     * Returns the receipt of a test message. Once the message is sent, the list also has a receipt for each other host that failed, and for
     * each host whose check is pending.
     */
    static List<Receipt> receipts(ChannelState channel, Notice test, DeliveryState state) {
        Receipt first = channel.receipt(test);
        if (first.status() != Receipt.Status.SENT) {
            return List.of(first);
        }
        List<Receipt> receipts = new ArrayList<>(List.of(first));
        for (Seen<ChannelOffer> host : channel.rotation.hosts) {
            Seen<SendRecord> refusal = channel.refusal(test, host);
            Seen<DoneMark> mark = state.marks.get(key(test.alarm(), channel.spec.id(), host.host()));
            SendProblem checked = mark == null ? SendProblem.NONE : SendProblem.parse(mark.value().value()); // A mark has only a text.
            SendProblem fault = refusal == null ? checked : refusal.value().problem();
            if (!fault.isEmpty() && !host.host().equals(first.host())) {
                receipts.add(new Receipt(channel.spec.id(), Receipt.Status.FAILED, host.host(), fault));
            } else if (fault.isEmpty() && mark == null && owesCheck(channel, first, host.host())) {
                receipts.add(new Receipt(channel.spec.id(), Receipt.Status.WAITING, host.host(), UNCHECKED));
            }
        }
        return receipts;
    }

    Optional<Send> next(DeliveryState state, StepTimer timer) {
        // A new fault may be in the Internet connection, which all hosts and channels share, so bring the daily check forward.
        long newest = state.faults.stream().filter(fault -> fault.value().isFoundByCheck()).mapToLong(Seen::clock).max().orElse(0);
        if (dueAt == StepTimer.NEVER || (newest > newestFaultClock && backoffMs == 0)) {
            checkBy(firstAt(timer.now));
        }
        newestFaultClock = Math.max(newestFaultClock, newest);
        ChannelState channel = state.channels.get(local.spec.id());
        return channel == null ? Optional.empty()
                : begin(channel, unansweredTests(state, timer.now), Math.min(dueAt, local.reconnectDelay.checkAt()), timer);
    }

    long firstAt(long now) {
        return now + FIRST_DELAY_MS + staggerMs;
    }

    long dailyAt(long now) {
        return now + DAY_MS + staggerMs;
    }

    void checkBy(long time) {
        dueAt = Math.min(dueAt, time);
    }

    /** Starts a check if the time {@code at} has come or tests are waiting, unless a check is running or the channel is paused. */
    Optional<Send> begin(ChannelState channel, List<AlarmMessages> tests, long at, StepTimer timer) {
        long checkAt = Math.max(local.holdEndsAt(channel), tests.isEmpty() ? at : StepTimer.AT_ONCE);
        timer.lookAgainAt(checkAt);
        if (isRunning || !timer.isDue(checkAt)) {
            return Optional.empty();
        }
        isRunning = true;
        waitingTests = tests;
        return Optional.of(new Send(local.spec, List.of(), List.of(), new Errand.Prove()));
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Returns the recent test messages that are waiting for this host's check of this channel. */
    List<AlarmMessages> unansweredTests(DeliveryState state, long now) {
        ChannelState channel = state.channels.get(local.spec.id());
        String self = state.roster.self();
        return state.alarms.stream().filter(alarm -> alarm.isTest() && now - alarm.last().at() < ChannelState.TEST_TIMEOUT_MS)
                .filter(test -> !answered.containsKey(test.id()) && !state.marks.containsKey(key(test.id(), local.spec.id(), self)))
                .filter(test -> channel != null && owesCheck(channel, channel.receipt(test.last().value()), self)).toList();
    }

    /** Marks the tests as answered, and returns the logbook edits that record the result for each of them. */
    List<Edit> answer(List<AlarmMessages> tests, SendResult result, long offer) {
        tests.forEach(test -> answered.put(test.id(), true));
        return tests.stream().map(test -> new DoneMark(test.id(), problem(result, offer)).edit(key(test.id(), local.spec.id(), self())))
                .toList();
    }

    private String problem(SendResult result, long offer) {
        if (!result.isSent()) {
            return result.problem().shortened().text();
        }
        return ownFault(offer).filter(known -> !known.isFoundByCheck()).map(known -> SendProblem.EARLIER + known.problem()).orElse("");
    }

    /** Returns the result of the last check or test message. */
    SendResult lastResult() {
        return lastResult;
    }

    /** Returns whether the last result dates from {@code time} or later. A success may be up to {@code graceMs} older. */
    boolean hasResultFor(long time, long graceMs) {
        return lastResultAt >= time - (lastResult.isSent() ? graceMs : 0);
    }

    /** Schedules the next check after one has ended. Returns the edits that update the faults and answer the waiting tests. */
    List<Edit> finished(SendResult result, long offer, long now) {
        Optional<SendFault> own = ownFault(offer);
        List<Edit> edits = new ArrayList<>();
        SendFault found = fault(result, offer, true, "");
        if (result.isSent()) {
            edits.addAll(clearFaults(own.filter(SendFault::isFoundByCheck), other -> false));
            backoffMs = 0;
            dueAt = result.retryAfterMs() > 0 ? now + result.retryAfterMs() : dailyAt(now);
        } else {
            // A first failure may be transient, so it is recorded only if the service refused or a test is waiting. The channel's status
            // must agree with the test's result.
            boolean counts = backoffMs > 0 || !waitingTests.isEmpty() || found.isRefusal();
            if (counts && own.map(known -> replaces(found, known)).orElse(true)) {
                edits.add(found.edit(self()));
            }
            backoffMs = switch (result.verdict()) {
                case FORBIDDEN -> DAY_MS;
                // Back off, since repeated logins get a host banned. But recheck a 404 soon: it may come from a proxy whose server is
                // restarting, and the fault can stop the pings.
                case REFUSED -> result.problem().reason() == SendProblem.Reason.NOT_FOUND ? RETRY_MS.max() : REFUSED_MS.after(backoffMs);
                default -> RETRY_MS.after(backoffMs);
            };
            dueAt = now + Math.max(backoffMs, Turn.holdMs(result));
        }
        isRunning = false;
        local.reconnectDelay.checkEnded(result, now);
        lastResult = result;
        lastResultAt = now;
        edits.addAll(answer(waitingTests, result, offer));
        waitingTests = List.of();
        return edits;
    }

    /** Returns whether the fault that a check has just found should overwrite the fault in the logbook. */
    private static boolean replaces(SendFault found, SendFault known) {
        if (known.isFoundByCheck()) {
            // Ignore a changed text: a server's error may include the time, and each new text would add a logbook event.
            return found.isRefusal() != known.isRefusal();
        }
        // Keep the refusal of a message (as spam, say), which no check can detect. If a timeout replaced it, the next successful check
        // would clear it.
        return !known.isRefusal() || found.problem().readsLike(known.problem());
    }

    /**
     * Schedules a prompt check after a first failure, because the next host takes over and the channel then looks healthy. Skips the check
     * if the request was forbidden, or if the service is rate limiting, since alarms then need the remaining requests.
     */
    void checkSoonAfter(SendResult result, long now) {
        boolean isFirstFailure = !result.isSent() && backoffMs == 0;
        boolean mayAskSoon = result.verdict() != Verdict.FORBIDDEN && !result.problem().isRateLimited()
                && Turn.holdMs(result) < RETRY_MS.first();
        if (isFirstFailure && mayAskSoon) {
            checkBy(now + SOON_MS);
        }
    }

    /**
     * Handles the result of a request other than a check, and returns the edits that update the faults. Only messages, memos and pings
     * change faults, because they show whether an alarm would get through.
     */
    List<Edit> observe(Send send, SendResult result, long offer, long now) {
        checkSoonAfter(result, now);
        if (send.errand() != null && !(send.errand() instanceof Errand.Tell)) {
            return List.of();
        }
        Optional<SendFault> own = ownFault(offer);
        // A brief pause that a busy server asks for does not count as the test's result, because the test is retried.
        String test = send.notices().stream().filter(notice -> notice.state() == Notice.State.TEST && !Turn.isBriefPause(result))
                .map(Notice::alarm).findAny().orElse("");
        if (!test.isEmpty()) {
            lastResult = result;
            lastResultAt = now;
        }
        if (result.isSent()) {
            backoffMs = 0;
            // Also clear the transient send faults of hosts that had the turn earlier, unless this same test found them.
            return clearFaults(own, other -> !other.isFoundByCheck() && !other.isRefusal()
                    && (test.isEmpty() || !test.equals(other.test())));
        }
        SendFault found = fault(result, offer, false, test);
        boolean isKnown = own.filter(known -> known.problem().readsLike(found.problem())
                && (known.isFoundByCheck() || known.test().equals(test)))
                .isPresent();
        return isKnown ? List.of() : List.of(found.edit(self()));
    }

    /**
     * Returns edits that remove the fault {@code own}, and this channel's faults that match {@code isOver}. Faults with the same text as
     * {@code own} are removed too, as they probably had the same cause. If one persists, its host's next attempt records it again.
     */
    private List<Edit> clearFaults(Optional<SendFault> own, Predicate<SendFault> isOver) {
        return logbook.all(SendFault.KIND).stream().filter(event -> SendFault.of(event)
                .filter(other -> other.channel().equals(local.spec.id())
                        && (isOver.test(other) || (own.isPresent() && own.get().problem().readsLike(other.problem())))).isPresent())
                .map(event -> Edit.remove(SendFault.KIND, event.key())).toList();
    }

    private SendFault fault(SendResult result, long offer, boolean isFoundByCheck, String test) {
        return new SendFault(local.spec.id(), offer, result.problem().shortened(), result.verdict() != Verdict.FAILED,
                isFoundByCheck, test);
    }

    /** Returns this host's current fault. Reads the logbook directly, since two requests may end before the state is reloaded. */
    private Optional<SendFault> ownFault(long offer) {
        return logbook.get(SendFault.KIND, SendFault.key(local.spec.id(), self())).flatMap(SendFault::of)
                .filter(fault -> fault.offer() == offer);
    }

    private String self() {
        return logbook.roster().self();
    }
}
