package sensornet.monitor.notify.delivery;

import static sensornet.monitor.notify.message.ServiceAnswer.Quota.SCARCE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import sensornet.domain.health.StallDetector;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelState.Due;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;

/**
 * Repeats an unacknowledged alarm once on each channel with buttons, because an ntfy server can accept a message and never push it. The
 * repeat is recorded as a {@link DoneMark}, not a {@link Notice}, which would also be sent to programs.
 */
final class RepeatTask implements BackgroundTask {
    private static final long AFTER_MS = 5 * 60_000;
    /** A repeat waits this long for the repeats of other alarms, so that they need only one push. */
    private static final long GATHER_MS = 30_000;
    /** An unsent repeat is dropped this long after the alarm was sent, since the hourly reminder will follow. */
    private static final long GIVE_UP_MS = 30 * 60_000;
    /** Reminders count from 1, so this number gives the repeat its own key. */
    private static final long NUMBER = 0;

    Predicate<String> needsAnswer = alarm -> false;
    private long wallMs;

    @Override
    public String key(ChannelSpec spec, ChannelTraits traits) {
        return traits.hasButtons() ? "repeat " + spec.id() : null;
    }

    @Override
    public String name() {
        return "the repeat of an alarm";
    }

    @Override
    public void read(LogbookRead reading) {
        wallMs = reading.wallMs();
    }

    @Override
    public boolean hasWork(ChannelState channel, ChannelTraits traits, DeliveryState state, long now) {
        return state.alarms.stream().anyMatch(alarm -> dueAt(alarm, channel, state, now) != StepTimer.NEVER);
    }

    private static String markKey(ChannelSpec channel, String alarm) {
        return MemoTask.markKey(channel, alarm + " repeat");
    }

    private long dueAt(AlarmMessages alarm, ChannelState channel, DeliveryState state, long now) {
        if (alarm.isOver() || !channel.wasNotified(alarm) || !needsAnswer.test(alarm.id())) {
            return StepTimer.NEVER;
        }
        long sentAt = alarm.messages().stream().filter(channel::isSent).mapToLong(channel::sentAt).min().orElseThrow();
        Seen<DoneMark> mark = state.marks.get(markKey(channel.spec, alarm.id()));
        // A person who gets a new topic is sent the open alarms again, so a repeat on the old topic does not count.
        boolean wasRepeated = mark != null && (!channel.isPerson || mark.value().value().equals(channel.traits.target()));
        boolean wasReminded = channel.sentAt(alarm.last()) > sentAt;
        return wasRepeated || wasReminded || now >= sentAt + GIVE_UP_MS ? StepTimer.NEVER : sentAt + AFTER_MS;
    }

    /** Returns the repeats that may be sent now, and schedules a step for the rest. */
    private List<Notice> takeDue(LocalChannel local, DeliveryState state, StepTimer timer) {
        ChannelState channel = state.channels.get(local.spec.id());
        List<Due> all = new ArrayList<>();
        for (AlarmMessages alarm : state.alarms) {
            long at = dueAt(alarm, channel, state, timer.now);
            if (at != StepTimer.NEVER && !local.throttle.wasSilenced(alarm.id())) {
                all.add(new Due(alarm.last().value(), at));
            }
        }
        long firstAt = all.stream().mapToLong(Due::at).min().orElse(0);
        long gatheredAt = all.stream().mapToLong(Due::at).filter(at -> at <= firstAt + GATHER_MS).max().orElse(0);
        List<Due> reminders = timer.takeDue(all, repeat -> Math.max(repeat.at(), gatheredAt)).stream()
                .map(repeat -> new Due(repeat.notice().asReminder(NUMBER), repeat.at())).toList();
        List<Due> due = local.reconnectDelay.admit(reminders, local.spec, timer);
        if (!due.isEmpty()) {
            local.quotaWantedAt = firstAt; // Refresh the quota, since another host may have sent the alarm.
        }
        boolean hasQuota = local.quotaCheckedAt >= firstAt && local.throttle.quotaLeft >= SCARCE;
        return hasQuota ? due.stream().map(repeat -> repeat.notice().asReadAt(wallMs)).toList() : List.of();
    }

    @Override
    public Optional<Errand> next(LocalChannel local, DeliveryState state, StepTimer timer) {
        local.repeating = takeDue(local, state, timer);
        return local.repeating.isEmpty() ? Optional.empty() : Optional.of(new Errand.Repeat());
    }

    @Override
    public Optional<Takeover.Owed> trackOwedWork(LocalChannel local, DeliveryState state, StepTimer timer) {
        return takeDue(local, state, timer).stream().findFirst()
                .map(repeat -> new Takeover.Owed(repeat.alarm(), StallDetector.TAKEOVER_MS));
    }

    @Override
    public void ended(LocalChannel local, SendResult result, long now) {
        local.reconnectDelay.messageEnded(result, now);
    }

    @Override
    public List<Edit> done(LocalChannel local, Errand errand, ServiceAnswer answer, long begunAt) {
        local.requests++;
        return local.repeating.stream().map(Notice::alarm)
                .map(alarm -> new DoneMark(alarm, local.traits.target()).edit(markKey(local.spec, alarm))).toList();
    }
}
