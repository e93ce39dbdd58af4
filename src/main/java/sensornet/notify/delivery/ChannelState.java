package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.notify.ChannelHealth;
import sensornet.notify.Receipt;
import sensornet.notify.delivery.SendResult.Verdict;

/** What the logbook says of one channel: who has it, whose turn it is, and what it has not been told yet. */
final class ChannelState {
    /** Nobody waits longer for a test, and a later one would only confuse. */
    static final long TEST_MS = 120_000;

    final ChannelSpec spec;
    /** The offers of the running hosts that have it, the longest running first. */
    final List<Seen<ChannelOffer>> hosts = new ArrayList<>();
    long firstClock = Long.MAX_VALUE;
    /** Null if no try has ever failed. */
    Seen<Turn> turn;
    private final Map<String, String> sentBy = new HashMap<>();
    private final Map<String, Seen<SendRecord>> refusals = new HashMap<>();

    /** A message that the channel is to get, from that time on. */
    record Due(Notice notice, long at) {
    }

    ChannelState(ChannelSpec spec) {
        this.spec = spec;
    }

    void add(Seen<SendRecord> record) {
        for (String key : record.value().keys()) {
            if (record.value().verdict() == Verdict.SENT) {
                sentBy.put(key, record.host());
            } else {
                refusals.put(key + " " + record.host(), record);
            }
        }
    }

    /** Null if that host, since its start, has not been refused the message. */
    Seen<SendRecord> refusal(Notice notice, Seen<ChannelOffer> host) {
        Seen<SendRecord> refusal = refusals.isEmpty() ? null : refusals.get(notice.key() + " " + host.host());
        return refusal != null && refusal.value().offer() == host.clock() ? refusal : null;
    }

    /**
     * The host that was given the turn, or else the one that has run longest. So a host that joins, or one that dies without the
     * turn, never takes it from a host that may be sending. Null if no running host has the channel.
     */
    Seen<ChannelOffer> sender() {
        return hosts.stream().filter(h -> turn != null && h.host().equals(turn.value().host()) && h.clock() == turn.value().offer())
                .findFirst().orElse(hosts.isEmpty() ? null : hosts.get(0));
    }

    /** The other hosts in the order in which they get the turn after this one. */
    List<Seen<ChannelOffer>> after(String host) {
        int index = hosts.stream().map(Seen::host).toList().indexOf(host);
        List<Seen<ChannelOffer>> others = new ArrayList<>(hosts.subList(index + 1, hosts.size()));
        others.addAll(hosts.subList(0, Math.max(0, index)));
        return others;
    }

    /** Whether the last failure still says something: a restart of the host that saw it may have mended the URL. */
    boolean isFailing() {
        return turn != null && !turn.value().problem().isEmpty()
                && hosts.stream().noneMatch(h -> h.host().equals(turn.host()) && h.clock() > turn.clock());
    }

    /** In the order of sending. An escalation's time may lie ahead. */
    List<Due> unsent(List<AlarmMessages> alarms, Predicate<String> hushed, long now) {
        List<Due> unsent = new ArrayList<>();
        for (AlarmMessages alarm : alarms) {
            if (!concerns(alarm) || alarm.isTest() && now - alarm.last().at() >= TEST_MS) {
                continue;
            }
            boolean escalates = spec.delayMs() > 0 && !alarm.isTest() && alarm.messages().stream().noneMatch(this::isSent);
            if (escalates && (alarm.isOver() || hushed.test(alarm.first().value().alarm()))) {
                continue;
            }
            for (Seen<Notice> message : alarm.messages()) {
                Notice notice = message.value();
                if (!isSent(message) && !alarm.isStale(message) && !(notice.state() == State.REMINDER && hushed.test(notice.alarm()))) {
                    unsent.add(new Due(notice, escalates ? alarm.first().since() + spec.delayMs() : Math.min(now, message.since())));
                }
            }
        }
        return unsent;
    }

    private boolean isSent(Seen<Notice> message) {
        return sentBy.containsKey(message.key());
    }

    boolean concerns(AlarmMessages alarm) {
        String to = alarm.first().value().to();
        return spec.kind() != ChannelSpec.Kind.PING && (to.isEmpty() || to.equals(spec.name()) || to.equals(spec.id()))
                && !(alarm.isOver() && alarm.last().clock() < firstClock);
    }

    ChannelHealth health(int waiting) {
        boolean failing = isFailing();
        return new ChannelHealth(spec.id(), spec.kind().word(), spec.kind() == ChannelSpec.Kind.PING ? 0 : spec.delayMs(),
                hosts.stream().map(Seen::host).sorted().toList(), waiting, failing ? turn.value().problem() : "",
                hosts.isEmpty() || failing && turn.value().broken());
    }

    Receipt receipt(Notice notice) {
        String sender = sentBy.get(notice.key());
        if (sender != null) {
            return new Receipt(spec.id(), Receipt.Status.SENT, sender, "");
        }
        Receipt receipt = new Receipt(spec.id(), Receipt.Status.FAILED, "", "no running host has this channel");
        for (Seen<ChannelOffer> host : hosts) {
            Seen<SendRecord> refusal = refusal(notice, host);
            if (refusal == null) {
                return new Receipt(spec.id(), Receipt.Status.WAITING, "", isFailing() ? turn.value().problem() : "");
            }
            receipt = new Receipt(spec.id(), Receipt.Status.FAILED, host.host(), refusal.value().problem());
        }
        return receipt;
    }
}
