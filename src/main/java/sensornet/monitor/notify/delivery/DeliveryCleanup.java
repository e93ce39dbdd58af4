package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.replication.logbook.Edit;

/**
 * Removes the logbook entries that delivery no longer needs, such as the delivered messages of an alarm that ended ten minutes ago. The
 * logbook holds a limited number of current entries, and new alarms need the space. The events that wrote a removed entry stay in the
 * logbook's history.
 */
final class DeliveryCleanup {
    private static final long MINUTE_MS = 60_000;
    /** How long an ended alarm is kept, so that a late duplicate of one of its messages is recognized as sent. */
    private static final long KEEP_MS = 10 * MINUTE_MS;
    /** How long to keep an ended alarm with undelivered messages, or a channel whose hosts are all absent. */
    static final long GIVE_UP_MS = 7 * 24 * 60 * MINUTE_MS;
    /** Above this number of messages and send records, ended alarms are removed sooner, to leave space for new alarms. */
    static final int CROWDED = 3_000;
    private static final long CROWDED_KEEP_MS = MINUTE_MS;
    private static final long CROWDED_GIVE_UP_MS = 60 * MINUTE_MS;
    private static final int MAX_EDITS = 500;

    private Map<String, Long> absentSince = Map.of();

    /** Returns up to {@link #MAX_EDITS} removals that are due. Writing them triggers another step, which continues the cleanup. */
    List<Edit> sweep(DeliveryState state, Predicate<String> silenced, StepTimer timer) {
        List<Edit> edits = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        state.alarms.forEach(alarm -> alarm.messages().forEach(message -> keys.add(message.key())));
        Set<String> unsent = new HashSet<>();
        state.channels.values().forEach(c -> c.unsent(state, silenced, timer.now).forEach(due -> unsent.add(due.notice().alarm())));
        state.alarms.stream().filter(alarm -> awaitsStandIn(alarm, state)).map(AlarmMessages::id).forEach(unsent::add);
        boolean crowded = state.isCrowded;
        for (AlarmMessages alarm : state.alarms) {
            boolean undelivered = unsent.contains(alarm.id()) && !alarm.isTest();
            long expiresAt = alarm.isOver() ? alarm.last().at() + keepMs(undelivered, crowded) : StepTimer.NEVER;
            expiresAt = Math.max(expiresAt, twinExpiresAt(alarm, unsent, crowded));
            timer.lookAgainAt(expiresAt);
            boolean expired = timer.isDue(expiresAt);
            // Remove the all-clear last, so that the alarm does not look open after a crash between two removals.
            for (Seen<Notice> message : alarm.messages()) {
                if (expired && undelivered) {
                    edits.add(Edit.remove(Notice.KIND, message.key(),
                            Map.of(Edit.SUMMARY, "gave up on a message that some channels did not get: " + message.value().text())));
                } else if (expired || alarm.isStale(message)) {
                    edits.add(Edit.remove(Notice.KIND, message.key()));
                }
            }
        }
        for (Seen<SendRecord> record : state.records) {
            // Wait a minute before removing an orphaned send record, because it can arrive before its message.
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
        return edits.subList(0, Math.min(MAX_EDITS, edits.size()));
    }

    /**
     * Returns whether the alarm's messages wait for an absent host's channel to stand in, because all channels of its rule were removed.
     * No channel lists such messages as unsent, since only a running channel is chosen to stand in.
     */
    private static boolean awaitsStandIn(AlarmMessages alarm, DeliveryState state) {
        Routing.Route route = state.route(alarm);
        boolean hasNoRecipient = route.named().isEmpty() && route.standIns().isEmpty();
        return hasNoRecipient && !state.channelNames().isEmpty() && !state.routing.isSentAnywhere(alarm.last());
    }

    /**
     * Returns when the alarm's {@link AlarmMessages#twin} expires, so that both are removed together. A channel may have received only one
     * of the two, and the other would look unsent if it were kept longer.
     */
    private static long twinExpiresAt(AlarmMessages alarm, Set<String> unsent, boolean crowded) {
        AlarmMessages twin = alarm.twin();
        return twin == null ? StepTimer.AT_ONCE : twin.last().at() + keepMs(unsent.contains(twin.id()), crowded);
    }

    /** Returns how long an alarm's messages are kept after it ends. */
    private static long keepMs(boolean undelivered, boolean crowded) {
        if (undelivered) {
            return giveUpMs(crowded);
        }
        return crowded ? CROWDED_KEEP_MS : KEEP_MS;
    }

    static long giveUpMs(boolean crowded) {
        return crowded ? CROWDED_GIVE_UP_MS : GIVE_UP_MS;
    }

    /** Returns edits that remove the offers of hosts that have been absent for long enough. A host that returns writes its offer again. */
    List<Edit> sweepOffers(DeliveryState state, AbsentChannels absentChannels, StepTimer timer) {
        List<Edit> edits = new ArrayList<>(absentChannels.sweep(timer));
        Map<String, Long> absent = new HashMap<>();
        for (Seen<ChannelOffer> offer : state.offers) {
            if (!state.isRunning(offer.host())) {
                long since = absentSince.getOrDefault(offer.host(), timer.now);
                absent.put(offer.host(), since);
                boolean hasLostChannel = offer.value().channels().keySet().stream().anyMatch(id -> !state.channels.get(id).isRunning());
                // An offer with a lost channel stays for the whole seven days, so its channels need not be remembered afterwards.
                if (!hasLostChannel) {
                    timer.whenDue(since + KEEP_MS, () -> edits.addAll(absentChannels.remember(offer)));
                }
                timer.whenDue(since + (hasLostChannel ? GIVE_UP_MS : KEEP_MS),
                        () -> edits.add(Edit.remove(ChannelOffer.KIND, offer.key())));
            }
        }
        absentSince = absent;
        return edits;
    }

    /** Resets the absence timers while another member does the cleanup, since this host then does not track who is absent. */
    void pause() {
        absentSince = Map.of();
    }
}
