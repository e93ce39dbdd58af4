package sensornet.monitor.alarm;

import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import sensornet.domain.health.Part;
import sensornet.feed.Arrival;
import sensornet.feed.CommittedReading;
import sensornet.feed.Follower;
import sensornet.feed.MemoryFeed;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.delivery.DeliveryState;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.summary.DrillBook;
import sensornet.monitor.summary.DrillTimer;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/**
 * The watcher and the delivery of one process, with this in place of their threads. As there, each steps only when it has asked to or
 * was woken, so a deadline that is forgotten shows as a missing message.
 */
public final class AlarmMember implements Logbook.Listener, Follower {
    public final AlarmWatcher watcher;
    public final Logbook logbook;
    public final MemoryFeed feed;
    /** The threads that do nothing any more. */
    public final Set<Part> hung = EnumSet.noneOf(Part.class);
    public BooleanSupplier canJudge = () -> true;
    final DrillBook drills;
    private final DrillTimer drillTimer;
    private final Delivery delivery;
    private final Supplier<Now> clock;
    private DeliveryState state = DeliveryState.empty();
    private long watchAt;
    private long deliverAt;
    private int steps;

    /** @param darkMs the {@code dark=} time of its ntfy channels, or 0 */
    public AlarmMember(Logbook logbook, Lookback lookback, OwnHost own, List<ChannelSpec> channels, long darkMs, Supplier<Now> clock) {
        this(logbook, lookback, own, channels, false, darkMs, clock);
    }

    /** @param hasButtons whether its ntfy channels have */
    AlarmMember(Logbook logbook, Lookback lookback, OwnHost own, List<ChannelSpec> channels, boolean hasButtons, Supplier<Now> clock) {
        this(logbook, lookback, own, channels, hasButtons, 0, clock);
    }

    private AlarmMember(Logbook logbook, Lookback lookback, OwnHost own, List<ChannelSpec> channels, boolean hasButtons, long darkMs,
            Supplier<Now> clock) {
        this.logbook = logbook;
        this.clock = clock;
        watcher = new AlarmWatcher(logbook, lookback, () -> state.channelNames(), own, ZoneOffset.UTC);
        // Only a channel with traits gets errands, such as the quiet lines.
        Map<String, ChannelTraits> traits = channels.stream()
                .filter(channel -> channel.kind() == ChannelSpec.Kind.TELEGRAM || channel.kind() == ChannelSpec.Kind.NTFY)
                .collect(Collectors.toMap(ChannelSpec::id, channel -> new ChannelTraits(channel.kind().word(), channel.id(),
                        hasButtons && channel.kind() == ChannelSpec.Kind.NTFY, darkMs)));
        delivery = new Delivery(logbook, channels, traits, watcher::isHushed,
                () -> watcher.hearsSensors(clock.get()) && canJudge.getAsBoolean());
        delivery.repeatIf(watcher::needsAnswer);
        delivery.trustOpenAlarmsIf(() -> canJudge.getAsBoolean());
        delivery.sendOnlyIf(watcher::isInformed);
        drills = new DrillBook(logbook, () -> state.phones(logbook), () -> state.isAnyRinging(watcher::isHushed));
        drillTimer = new DrillTimer(drills);
        logbook.addListener(this);
        feed = new MemoryFeed(lookback.past(), lookback.imported(), () -> clock.get().wall(), this);
        feed.start();
    }

    @Override
    public void onEvent(LogbookEvent event) {
        watchAt = AlarmWatcher.dependsOn(event.kind()) ? 0 : watchAt;
        deliverAt = 0;
    }

    @Override
    public void onRoster(Roster roster) {
        wake();
    }

    public void wake() {
        watchAt = 0;
        deliverAt = 0;
    }

    public Now now() {
        return clock.get();
    }

    public void take(CommittedReading reading) {
        if (!hung.contains(Part.FEED)) {
            feed.commit(reading);
        }
    }

    @Override
    public void reading(CommittedReading reading, Arrival arrival) {
        watchAt = Math.min(watchAt, watcher.onReading(reading, arrival, now()));
    }

    @Override
    public void rewoundTo(long sequence) {
        watcher.onRewound(sequence);
    }

    @Override
    public void expiredUpTo(long sequence) {
        // No simulated reading expires.
    }

    /** The steady time at which {@link #run} has something to do. */
    public long dueAt() {
        long watchesAt = hung.contains(Part.ALARM) ? Long.MAX_VALUE : watchAt;
        long deliversAt = hung.contains(Part.NOTIFY) ? Long.MAX_VALUE : deliverAt;
        return Math.min(drillTimer.dueAt(), Math.min(watchesAt, deliversAt));
    }

    /** Returns the requests to begin. */
    public List<Delivery.Send> run() {
        Now now = now();
        drillTimer.run(now);
        if (watchAt <= now.steady() && !hung.contains(Part.ALARM)) {
            steps++;
            watchAt = watcher.step(now);
            deliverAt = 0;
        }
        if (deliverAt > now.steady() || hung.contains(Part.NOTIFY)) {
            return List.of();
        }
        Delivery.Step step = delivery.step(now.steady(), now.wall());
        deliverAt = step.wakeAt();
        state = step.state();
        return step.sends();
    }

    public void finished(Delivery.Send send, SendResult result) {
        delivery.finished(send, result, now().steady());
        deliverAt = 0;
    }

    /** How often the watcher has stepped. */
    public int steps() {
        return steps;
    }
}
