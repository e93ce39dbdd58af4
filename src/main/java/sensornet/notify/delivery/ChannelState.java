package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.internal.health.Finding;
import sensornet.internal.message.ChannelTraits;
import sensornet.notify.ChannelHealth;
import sensornet.notify.Receipt;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * What the logbook says of one channel: which hosts have it, which of them has the {@link Turn} to send, and which messages were sent to it
 * or refused. From that it works out the messages that the channel still has to get. For example, if an alarm was sent to it and has
 * cleared since, the all-clear is still to be sent.
 */
final class ChannelState {
    /** Nobody waits longer for a test, and a later one would only confuse. */
    static final long TEST_MS = 120_000;

    final ChannelSpec spec;
    final ChannelTraits traits;
    final HostRotation rotation = new HostRotation();
    long firstClock;
    boolean isPerson;
    /** Until then a person leaves the server's requests to others; see {@link SharedPause}. */
    long yieldsUntil = StepTimer.AT_ONCE;
    private final Map<String, Seen<SendRecord>> sent = new HashMap<>();
    private final Map<String, Seen<SendRecord>> refusals = new HashMap<>();
    /** By host: the faults of its present start. */
    final Map<String, SendFault> written = new HashMap<>();

    /** A message that the channel is to get, from that time on. */
    record Due(Notice notice, long at) {
    }

    ChannelState(ChannelOffer.Entry entry) {
        spec = entry.spec();
        traits = entry.traits();
        firstClock = entry.firstClock();
    }

    /** What a rule may call it. */
    List<String> names() {
        return List.of(spec.id(), spec.name(), spec.name().equals(spec.kind().word()) ? traits.service() : spec.name());
    }

    boolean isRunning() {
        return !rotation.hosts.isEmpty();
    }

    /** This channel as that host has configured it. */
    ChannelOffer.Entry on(Seen<ChannelOffer> host) {
        return host.value().channels().get(spec.id());
    }

    void add(Seen<SendRecord> record) {
        for (String key : record.value().keys()) {
            if (record.value().verdict() == Verdict.SENT) {
                sent.put(key, record);
            } else {
                refusals.put(key + " " + record.host(), record);
            }
        }
    }

    /**
     * Why each running host cannot send here, by host; those that can are left out. A host writes its own fault. But a member of an earlier
     * release does not, nor does a host that a long pause of the service keeps from trying: for them the last failure of the turn is taken.
     */
    Map<String, SendFault> faults() {
        Map<String, SendFault> faults = new TreeMap<>();
        Turn last = rotation.failure();
        for (Seen<ChannelOffer> host : rotation.hosts) {
            if (written.containsKey(host.host())) {
                faults.put(host.host(), written.get(host.host()));
            } else if (rotation.isFailing() && (last.holdMs() >= Turn.BROKEN_HOLD_MS || !host.value().tellsFaults())) {
                faults.put(host.host(), new SendFault(spec.id(), 0, last.problem(), last.broken() && last.holdMs() == 0, false, ""));
            }
        }
        return faults;
    }

    boolean failsToSend(AlarmMessages alarm) {
        return rotation.isFailing() || rotation.hosts.stream().allMatch(host -> refusal(alarm.first().value(), host) != null);
    }

    /** Whether no running host is without such a fault. */
    boolean failsEverywhere(Predicate<SendFault> such) {
        return faults().values().stream().filter(such).count() == rotation.hosts.size();
    }

    /** Null if that host, since its start, has not been refused the message. */
    Seen<SendRecord> refusal(Notice notice, Seen<ChannelOffer> host) {
        Seen<SendRecord> refusal = refusals.isEmpty() ? null : refusals.get(notice.key() + " " + host.host());
        return refusal != null && refusal.value().offer() == host.clock() ? refusal : null;
    }

    /** Whether one of the messages has not been refused to that host. */
    boolean hasUnrefused(List<Due> due, Seen<ChannelOffer> host) {
        return due.stream().anyMatch(message -> refusal(message.notice(), host) == null);
    }

    /** In the order of sending. The time of an escalation or a stand-in may lie ahead. */
    List<Due> unsent(DeliveryState state, Predicate<String> hushed, long now) {
        List<Due> unsent = new ArrayList<>();
        for (AlarmMessages alarm : state.alarms) {
            if (countSent(alarm) < alarm.messages().size()) {
                addUnsent(alarm, state.route(alarm), hushed.test(alarm.id()), now, unsent);
            }
        }
        return traits.isReadByPeople() ? gathered(unsent) : unsent;
    }

    private void addUnsent(AlarmMessages alarm, Routing.Route route, boolean isHushed, long now, List<Due> unsent) {
        DeliveryDecision decision = DeliveryDecision.of(this, alarm, route, isHushed, now);
        for (Seen<Notice> message : alarm.messages()) {
            Notice notice = message.value();
            if (!lacks(alarm, message) || (notice.state() == State.REMINDER && isHushed)) {
                continue;
            }
            Optional<Due> due = switch (decision.reason()) {
                case NOT_CONCERNED, SPARED -> Optional.empty();
                case AT_ONCE -> Optional.of(new Due(notice, Math.min(now, message.since())));
                case AFTER_DELAY -> Optional.of(new Due(notice, decision.from()));
                case AS_STAND_IN -> route.taken().contains(message.key()) ? Optional.empty()
                        : Optional.of(new Due(route.explained(notice), decision.from()));
            };
            due.ifPresent(unsent::add);
        }
    }

    /**
     * A notice may wait a while for others with the same cause, as when the sensors behind one receiver fall silent. All that wait go
     * out with the first message that can wait no longer. Reminders do not count, since they have rounds of their own.
     */
    private static List<Due> gathered(List<Due> unsent) {
        long release = unsent.stream().filter(due -> due.notice().state() != State.REMINDER)
                .mapToLong(due -> due.at() + due.notice().waitMs()).min().orElse(Long.MIN_VALUE);
        Set<String> waiting = unsent.stream().map(Due::notice).filter(notice -> notice.waitMs() > 0).map(Notice::alarm)
                .collect(Collectors.toSet());
        if (waiting.isEmpty()) {
            return unsent;
        }
        return unsent.stream()
                .map(due -> waiting.contains(due.notice().alarm()) ? new Due(due.notice(), Math.max(due.at(), release)) : due).toList();
    }

    private boolean lacks(AlarmMessages alarm, Seen<Notice> message) {
        if (isSent(message) || alarm.isStale(message)) {
            return false;
        }
        if (traits.isReadByPeople() && message.value().state() == State.RAISED && alarm.withCopies().stream().anyMatch(this::isSent)) {
            return false;
        }
        if (message.value().state() != State.REMINDER && alarm.twin() != null && !wasTold(alarm) && wasNotifiedWhileOpen(alarm.twin())) {
            return false;
        }
        // People get one message of a late alarm. And who came in with a later message does not need the first.
        boolean needless = (alarm.first().value().late() && traits.isReadByPeople()) || message.value().state() == State.RAISED;
        return !(needless && wasTold(alarm));
    }

    /** An alarm that was sent together with its end does not count, because that message may have named only the network outage. */
    private boolean wasNotifiedWhileOpen(AlarmMessages alarm) {
        Seen<SendRecord> record = sent.get(alarm.first().key());
        return record != null && !(alarm.isOver() && record.equals(sent.get(alarm.last().key())));
    }

    boolean isSent(Seen<Notice> message) {
        return sent.containsKey(message.key());
    }

    /** {@link Long#MIN_VALUE} if it has not been sent. */
    long sentAt(Seen<Notice> message) {
        return isSent(message) ? sent.get(message.key()).since() : Long.MIN_VALUE;
    }

    /** The logical clock of the newest record of a success; 0 if there is none. */
    long lastSent() {
        return sent.values().stream().mapToLong(Seen::clock).max().orElse(0);
    }

    /** Whether one of them has to go now, whatever its sender knows of the quota. */
    boolean isUrgent(List<Due> due) {
        return traits.isReadByPeople() ? MessageThrottle.hasNewAlarm(due) : !due.isEmpty();
    }

    boolean wasTold(AlarmMessages alarm) {
        return countSent(alarm) > 0;
    }

    /** This runs several times for each alarm and channel in every step, so it uses no stream. */
    private int countSent(AlarmMessages alarm) {
        int count = 0;
        for (Seen<Notice> message : alarm.messages()) {
            count += isSent(message) ? 1 : 0;
        }
        return count;
    }

    /** Who was told hears of the end too: a stand-in though the lost channel is back, and a person though her entry has changed. */
    boolean concerns(AlarmMessages alarm, Routing.Route route) {
        boolean addressed = spec.kind() == Kind.PING ? alarm.isTest() : route.named().contains(this) || route.standIns().contains(this);
        boolean hadEnded = alarm.isOver() && alarm.last().clock() < firstClock;
        return (addressed && !hadEnded) || wasTold(alarm);
    }

    /** @param errand the failure of an errand, which is shown unless alarms fail too; or null */
    ChannelHealth health(int waiting, Turn errand, boolean isBeingChecked) {
        Map<String, String> faults = new TreeMap<>();
        faults().forEach((host, fault) -> faults.put(host, fault.problem()));
        List<String> hosts = rotation.hosts.stream().map(Seen::host).sorted().toList();
        boolean isDown = isRunning() && faults.size() == hosts.size();
        String problem = errand == null ? "" : errand.problem();
        boolean broken = failsEverywhere(SendFault::isRefusal) || (errand != null && errand.holdMs() >= Turn.BROKEN_HOLD_MS);
        // While a message waits, a failed try shows at once: a host may hang. And only the turn knows of a pause.
        boolean isLongPause = rotation.failure().holdMs() >= Turn.BROKEN_HOLD_MS;
        boolean onlyTurnKnows = isLongPause || (isDown && !written.keySet().containsAll(hosts));
        if (rotation.isFailing() && (waiting > 0 || onlyTurnKnows)) {
            problem = rotation.failure().problem();
            broken |= rotation.failure().broken();
        } else if (isDown) {
            problem = "on " + hosts.get(0) + ", " + faults.get(hosts.get(0));
        }
        return new ChannelHealth(spec.id(), traits.service(), spec.kind() == Kind.PING ? 0 : spec.delayMs(), hosts, waiting, problem,
                broken, traits.darkMs(), faults, isBeingChecked, traits.hasButtons(), isPerson ? spec.name() : "");
    }

    /** Advice if the hosts send to different ntfy topics under this one name, as when a join line was pasted on only some. */
    Optional<Finding> differentTopics() {
        Map<String, List<String>> byTopic = rotation.hosts.stream().filter(host -> !on(host).isOfEarlierRelease())
                .collect(Collectors.groupingBy(host -> on(host).traits().target(), Collectors.mapping(Seen::host, Collectors.toList())));
        if (spec.kind() != Kind.NTFY || byTopic.size() < 2) {
            return Optional.empty();
        }
        String sides = byTopic.values().stream().map(hosts -> String.join(", ", new TreeSet<>(hosts))).sorted()
                .collect(Collectors.joining(" and another on "));
        return Optional.of(Finding.advice(Finding.CHANNELS_DIFFER, spec.id(), "channel " + spec.id() + " uses different topics or"
                + " servers: one on "
                + sides, "run peer setup --join on each misconfigured host, with the join line of a correctly configured host")
                .meaning("alarms to " + ChannelSpec.spoken(spec.id()) + " may go to the wrong destination"));
    }

    Receipt receipt(Notice notice) {
        Seen<SendRecord> sender = sent.get(notice.key());
        if (sender != null) {
            return new Receipt(spec.id(), Receipt.Status.SENT, sender.host(), "");
        }
        Receipt receipt = new Receipt(spec.id(), Receipt.Status.FAILED, "", "no running host has this channel");
        for (Seen<ChannelOffer> host : rotation.hosts) {
            Seen<SendRecord> refusal = refusal(notice, host);
            if (refusal == null) {
                return new Receipt(spec.id(), Receipt.Status.WAITING, "", rotation.failure().problem());
            }
            receipt = new Receipt(spec.id(), Receipt.Status.FAILED, host.host(), refusal.value().problem());
        }
        return receipt;
    }
}
