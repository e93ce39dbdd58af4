package sensornet.notify.delivery;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.internal.message.ChannelTraits;
import sensornet.internal.message.Errand;
import sensornet.internal.message.ServiceAnswer;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;

/**
 * Work on a channel besides sending alarms, such as listening for buttons. It says when a request is due, and what the logbook keeps of it.
 * {@link TaskScheduler} decides which host makes the request.
 */
interface BackgroundTask {

    /** One look at the logbook. */
    record Reading(Logbook logbook, long now, long wallMs, boolean catchingUp) {
        <T> List<Seen<T>> of(KindReader<T> reader) {
            return reader.read(logbook, now, wallMs, catchingUp);
        }
    }

    /** Hosts take turns at errands with the same key. Null if the channel has no such task. */
    String key(ChannelSpec spec, ChannelTraits traits);

    /** What people call it, in a failure. */
    String name();

    default void read(Reading reading) {
    }

    /** Whether there is anything to do, now or later. If not, an earlier failure no longer matters. */
    boolean hasWork(ChannelState channel, ChannelTraits traits, DeliveryState state, long now);

    /** Called only if there is work. */
    Optional<Errand> next(LocalChannel local, DeliveryState state, StepTimer timer);

    /**
     * Returns what the host with the turn should be doing now, as far as the logbook can show it, and asks for a step for what it will owe
     * later. Called only if there is work.
     */
    default Optional<Takeover.Owed> watchOwedWork(LocalChannel local, DeliveryState state, StepTimer timer) {
        return Optional.empty();
    }

    /** Is called when an errand has ended, whether or not it has succeeded. */
    default void ended(LocalChannel local, SendResult result, long now) {
    }

    /** What to record of an errand that has succeeded. */
    default List<Edit> done(LocalChannel local, Errand errand, ServiceAnswer answer, long begunAt) {
        return List.of();
    }

    /** Removals of what is of no more use. */
    default Stream<Edit> sweep(DeliveryState state, StepTimer timer) {
        return Stream.empty();
    }
}
