package sensornet.monitor.notify.delivery;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Work on a channel other than sending alarms, such as listening for button taps. A task decides when its next request (an {@link Errand})
 * is due, and what to record in the logbook. {@link TaskScheduler} decides which host makes the request.
 */
interface BackgroundTask {

    /** The arguments that all {@link KindReader}s share during one read of the logbook. */
    record LogbookRead(Logbook logbook, long now, long wallMs, boolean catchingUp) {
        <T> List<Seen<T>> of(KindReader<T> reader) {
            return reader.read(logbook, now, wallMs, catchingUp);
        }
    }

    /** Returns the task's key for this channel, or null if the task does not apply. Hosts with the same key take turns. */
    String key(ChannelSpec spec, ChannelTraits traits);

    /** Returns the name of the task as shown in error messages. */
    String name();

    default void read(LogbookRead read) {
    }

    /** Returns whether the task has anything to do, now or later. If not, an earlier failure no longer matters. */
    boolean hasWork(ChannelState channel, ChannelTraits traits, DeliveryState state, long now);

    /** Returns the request to make now, if any. Called only if {@link #hasWork} is true. */
    Optional<Errand> next(LocalChannel local, DeliveryState state, StepTimer timer);

    /**
     * Returns the work that the host with the turn should be doing now, as far as the logbook shows, so that a standby host can detect a
     * stall. Schedules a step for work that is due later. Called only if {@link #hasWork} is true.
     */
    default Optional<Takeover.Owed> trackOwedWork(LocalChannel local, DeliveryState state, StepTimer timer) {
        return Optional.empty();
    }

    /** Called when a request has ended, whether or not it succeeded. */
    default void ended(LocalChannel local, SendResult result, long now) {
    }

    /** Handles a successful request, and returns the logbook edits that record it. */
    default List<Edit> done(LocalChannel local, Errand errand, ServiceAnswer answer, long begunAt) {
        return List.of();
    }

    /** Returns edits that remove this task's obsolete logbook entries. */
    default Stream<Edit> sweep(DeliveryState state, StepTimer timer) {
        return Stream.empty();
    }
}
