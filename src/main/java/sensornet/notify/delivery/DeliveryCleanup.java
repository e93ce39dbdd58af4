package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import sensornet.alarm.Notice;
import sensornet.logbook.Edit;

/**
 * Removes the values that delivery no longer needs, such as the messages of an alarm that ended ten minutes ago, if every channel has got
 * them. The logbook has room for only so many values in force, and new alarms need that room. The events that wrote a removed value stay in
 * the logbook's history.
 */
final class DeliveryCleanup {
    private static final long MINUTE_MS = 60_000;
    /** A finished alarm stays this long, so that a late copy of one of its messages is known as sent. */
    private static final long KEEP_MS = 10 * MINUTE_MS;
    /** After this time a cleared alarm is given up, and so is a channel whose hosts are gone. */
    static final long GIVE_UP_MS = 7 * 24 * 60 * MINUTE_MS;
    /** With more values than this, both times are shorter: new alarms need the room. */
    private static final int CROWDED = 3_000;
    private static final long CROWDED_KEEP_MS = MINUTE_MS;
    private static final long CROWDED_GIVE_UP_MS = 60 * MINUTE_MS;
    private static final int MAX_EDITS = 500;

    private Map<String, Long> absentSince = Map.of();

    /** The first removals that are due; they cause another step. */
    List<Edit> sweep(DeliveryState state, Predicate<String> hushed, StepTimer timer) {
        List<Edit> edits = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        state.alarms.forEach(alarm -> alarm.messages().forEach(message -> keys.add(message.key())));
        Set<String> unsent = new HashSet<>();
        state.channels.values().forEach(c -> c.unsent(state, hushed, timer.now).forEach(due -> unsent.add(due.notice().alarm())));
        boolean crowded = keys.size() + state.records.size() > CROWDED;
        for (AlarmMessages alarm : state.alarms) {
            boolean lost = unsent.contains(alarm.id()) && !alarm.isTest();
            long expiresAt = alarm.isOver() ? alarm.last().at() + keepMs(lost, crowded) : StepTimer.NEVER;
            expiresAt = Math.max(expiresAt, twinExpiresAt(alarm, unsent, crowded));
            timer.lookAgainAt(expiresAt);
            boolean expired = timer.isDue(expiresAt);
            // The all-clear goes last: after a crash between two removals the alarm must not look open.
            for (Seen<Notice> message : alarm.messages()) {
                if (expired && lost) {
                    edits.add(Edit.remove(Notice.KIND, message.key(),
                            Map.of(Edit.SUMMARY, "gave up on a message that some channels did not get: " + message.value().text())));
                } else if (expired || alarm.isStale(message)) {
                    edits.add(Edit.remove(Notice.KIND, message.key()));
                }
            }
        }
        for (Seen<SendRecord> record : state.records) {
            // A record can arrive before its message.
            if (record.value().keys().stream().noneMatch(keys::contains)) {
                timer.whenDue(record.at() + MINUTE_MS, () -> edits.add(Edit.remove(SendRecord.KIND, record.key())));
            }
        }
        for (Seen<Turn> turn : state.turns) {
            if (!state.channels.containsKey(turn.key())) {
                timer.whenDue(turn.at() + MINUTE_MS, () -> edits.add(Edit.remove(Turn.KIND, turn.key())));
            }
        }
        for (Seen<SendFault> fault : state.faults) {
            if (!state.isCurrent(fault)) {
                timer.whenDue(fault.at() + MINUTE_MS, () -> edits.add(Edit.remove(SendFault.KIND, fault.key())));
            }
        }
        sweepOffers(state, timer, edits);
        return edits.subList(0, Math.min(MAX_EDITS, edits.size()));
    }

    /** Twins are removed together. A channel may have got only one of them, and the other would look unsent if it stayed longer. */
    private static long twinExpiresAt(AlarmMessages alarm, Set<String> unsent, boolean crowded) {
        AlarmMessages twin = alarm.twin();
        return twin == null ? StepTimer.AT_ONCE : twin.last().at() + keepMs(unsent.contains(twin.id()), crowded);
    }

    /**
     * How long the messages of an alarm stay after its end.
     *
     * @param lost whether a channel has not got them yet
     */
    private static long keepMs(boolean lost, boolean crowded) {
        if (lost) {
            return crowded ? CROWDED_GIVE_UP_MS : GIVE_UP_MS;
        }
        return crowded ? CROWDED_KEEP_MS : KEEP_MS;
    }

    /** A host that comes back writes its offer again. */
    private void sweepOffers(DeliveryState state, StepTimer timer, List<Edit> edits) {
        Map<String, Long> absent = new HashMap<>();
        for (Seen<ChannelOffer> offer : state.offers) {
            if (!state.isRunning(offer.host())) {
                long since = absentSince.getOrDefault(offer.host(), timer.now);
                absent.put(offer.host(), since);
                boolean missed = offer.value().channels().keySet().stream().anyMatch(id -> !state.channels.get(id).isRunning());
                timer.whenDue(since + (missed ? GIVE_UP_MS : KEEP_MS), () -> edits.add(Edit.remove(ChannelOffer.KIND, offer.key())));
            }
        }
        absentSince = absent;
    }

    /** Another member sweeps, so this one does not see who comes and goes. */
    void pause() {
        absentSince = Map.of();
    }
}
