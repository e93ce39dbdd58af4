package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sensornet.alarm.Notice;
import sensornet.internal.health.Finding;
import sensornet.internal.message.Errand;
import sensornet.logbook.Edit;
import sensornet.notify.Receipt;
import sensornet.notify.delivery.Delivery.Send;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * When this host tries its own way to one channel, and what it has found. Only the host with the turn sends, so a wrong password on
 * another would first show in the night when that one has to take over.
 */
final class ChannelProof {
    private static final long FIRST_MS = 5_000;
    private static final long DAY_MS = 86_400_000;
    private static final long RETRY_MS = 10_000;
    private static final long MAX_RETRY_MS = 60_000;
    /** Servers lock out an address that keeps giving a wrong password, and all hosts may share that address. */
    private static final long MAX_REFUSED_MS = 3_600_000;
    private static final int REFUSED_GROWTH = 6;

    private final Lane lane;
    /** Null before the first step. */
    private Long dueAt;
    private final long staggerMs;
    private boolean isRunning;
    /** The pause after the last failure; 0 while the way works. */
    private long pauseMs;
    /** The words of the first failure that counted: a server's own words may hold a time, and each new text is an event. */
    private String problem = "";
    /** The ids of the tests that wait for the proof under way, and of all that have had one. */
    private List<String> asking = List.of();
    private List<String> served = List.of();
    /** A failure that no proof can repeat: as long as its message is under way, and once another host has sent that message. */
    private Miss suspected;
    private Miss confirmed;

    private record Miss(Notice message, SendResult result) {
        String problem() {
            return Notice.line(result.problem(), Turn.MAX_PROBLEM);
        }
    }

    /** @param staggerMs puts off the first proof and the daily ones */
    ChannelProof(Lane lane, long staggerMs) {
        this.lane = lane;
        this.staggerMs = staggerMs;
    }

    private static String key(String test, String channel, String host) {
        return "proof " + Notice.digest(test + " " + channel + " " + host);
    }

    /** A test message goes first. Who has sent it has proved more than a proof can, except for the buttons. */
    private static boolean owesProof(ChannelState channel, Receipt receipt, String host) {
        return receipt.status() == Receipt.Status.SENT && (!receipt.host().equals(host) || channel.traits.hasButtons());
    }

    /** The receipt of a test, and once it is sent, one for each other host that has failed or still owes its proof. */
    static List<Receipt> receipts(ChannelState channel, Notice test, DeliveryState state) {
        Receipt first = channel.receipt(test);
        if (first.status() != Receipt.Status.SENT) {
            return List.of(first);
        }
        List<Receipt> receipts = new ArrayList<>(List.of(first));
        for (Seen<ChannelOffer> host : channel.rota.hosts) {
            Seen<SendRecord> refusal = channel.refusal(test, host);
            Seen<DoneMark> mark = state.marks.get(key(test.alarm(), channel.spec.id(), host.host()));
            String fault = refusal != null ? refusal.value().problem() : mark == null ? "" : mark.value().value();
            if (!fault.isEmpty() && !host.host().equals(first.host())) {
                receipts.add(new Receipt(channel.spec.id(), Receipt.Status.FAILED, host.host(), fault));
            } else if (fault.isEmpty() && mark == null && host.value().proves() && owesProof(channel, first, host.host())) {
                receipts.add(new Receipt(channel.spec.id(), Receipt.Status.WAITING, host.host(), "has not proved its way to the channel"));
            }
        }
        return receipts;
    }

    Optional<Send> next(DeliveryState state, Wake wake) {
        if (dueAt == null) {
            dueAt = wake.now + FIRST_MS + staggerMs;
        }
        ChannelState channel = state.channels.get(lane.spec.id());
        if (isRunning || channel == null || !lane.isRested(channel, true, wake)) {
            return Optional.empty();
        }
        List<String> tests = state.alarms.stream().filter(alarm -> alarm.isTest() && wake.now - alarm.last().at() < ChannelState.TEST_MS
                && owesProof(channel, channel.receipt(alarm.last().value()), state.roster.self())).map(AlarmMessages::id).toList();
        asking = tests.stream().filter(test -> !served.contains(test)
                && !state.marks.containsKey(key(test, lane.spec.id(), state.roster.self()))).toList();
        served = tests;
        if (confirmed != null && confirmed.result.verdict() == Verdict.FAILED && !asking.isEmpty()
                && !asking.contains(confirmed.message.alarm())) {
            confirmed = null; // a passing fault counts until the next test
        }
        isRunning = !asking.isEmpty() || wake.hasCome(dueAt);
        return isRunning ? Optional.of(new Send(lane.spec, List.of(), List.of(), new Errand.Prove())) : Optional.empty();
    }

    /** Returns the answers to the tests that have asked for it. */
    List<Edit> finished(SendResult result, String self, long now) {
        isRunning = false;
        String fault = Notice.line(result.problem(), Turn.MAX_PROBLEM);
        if (result.isSent()) {
            works();
            dueAt = now + (result.retryAfterMs() > 0 ? result.retryAfterMs() : DAY_MS + staggerMs);
        } else {
            if (confirmed != null && confirmed.result.problem().equals(result.problem())) {
                confirmed = null; // the proof sees this fault, and so will see its end
            }
            // One failure may be a blip, unless the service has said no for good. And what a test has shown, all views must show.
            if (problem.isEmpty() && (pauseMs > 0 || !asking.isEmpty() || result.verdict() == Verdict.FORBIDDEN)) {
                problem = fault;
            }
            pauseMs = Math.max(RETRY_MS, switch (result.verdict()) {
                case FORBIDDEN -> DAY_MS;
                case REFUSED -> Math.min(MAX_REFUSED_MS, pauseMs * REFUSED_GROWTH);
                default -> Math.min(MAX_RETRY_MS, pauseMs * 2);
            });
            dueAt = now + Math.max(pauseMs, Turn.holdMs(result));
        }
        String answer = fault.isEmpty() && confirmed != null ? "at its last message: " + confirmed.problem() : fault;
        return asking.stream().map(test -> new DoneMark(test, answer).edit(key(test, lane.spec.id(), self))).toList();
    }

    /** A message or a ping has ended. After a failure the next host takes over, and the channel looks well: so look now, not tomorrow. */
    void observe(Send send, SendResult result, long now) {
        suspected = isBeyondProof(send, result) ? new Miss(send.notices().get(0), result) : null;
        if (result.isSent()) {
            works();
            confirmed = null;
        } else if (pauseMs == 0 && dueAt != null && result.verdict() != Verdict.FORBIDDEN) {
            dueAt = Math.min(dueAt, now + MAX_RETRY_MS);
        }
    }

    /** The proof of a webhook only connects, and that of a command only finds it. Outside a test, a passing fault may be a blip. */
    private boolean isBeyondProof(Send send, SendResult result) {
        if (result.isSent() || send.notices().isEmpty()) {
            return false;
        }
        boolean isWebhook = lane.spec.kind() == ChannelSpec.Kind.WEBHOOK;
        return result.verdict() != Verdict.FAILED ? isWebhook
                : send.notices().get(0).state() == Notice.State.TEST && (isWebhook || lane.spec.kind() == ChannelSpec.Kind.RUN);
    }

    /** If all hosts fail with a message, the fault is the channel's, and ends when any of them gets through. */
    void read(DeliveryState state) {
        ChannelState channel = state.channels.get(lane.spec.id());
        if (suspected != null && channel != null) {
            Receipt.Status status = channel.receipt(suspected.message).status();
            confirmed = status == Receipt.Status.SENT ? suspected : confirmed;
            suspected = status == Receipt.Status.WAITING ? suspected : null;
        }
        finding(state.roster.self()).ifPresent(state.findings::add);
    }

    private void works() {
        pauseMs = 0;
        problem = "";
    }

    private Optional<Finding> finding(String self) {
        if (problem.isEmpty() && confirmed != null) {
            return Optional.of(Finding.trouble("channel_unreachable", lane.spec.id(),
                    "host " + self + " could not send on channel " + lane.spec.id() + " (" + confirmed.problem() + "), but another could",
                    "compare the channel's address on " + self + " with that on the others, and correct it with peer setup"));
        }
        return problem.isEmpty() ? Optional.empty() : Optional.of(Finding.trouble("channel_unreachable", lane.spec.id(),
                "host " + self + " cannot reach channel " + lane.spec.id() + " (" + problem + ")",
                "check the network of " + self + " and the channel's address, and run peer alarm test"));
    }
}
