package sensornet.alarm;

import java.util.List;
import java.util.stream.Stream;

/** One trouble can end while another goes on. This keeps the words "All clear" for sensors that are alive and within all their limits. */
final class AllClear {
    /** The message that a host is back waits so long for its sensors. */
    private static final long WAIT_MS = 10_000;

    final Tracker tracker;
    private final Presence presence;
    private final Assessment result;

    AllClear(Tracker tracker, Presence presence, Assessment result) {
        this.tracker = tracker;
        this.presence = presence;
        this.result = result;
    }

    /** Whether the ending is that of a host whose sensors may be heard in a moment. */
    boolean waits(Alarm.Source source) {
        return !source.host().isEmpty() && awaitsSensors(source) && !result.isDue(presence.came(source.host()) + WAIT_MS);
    }

    /** Whether one of its sensors has not been heard yet. Its next reading then leads to a step. */
    boolean awaitsSensors(Alarm.Source source) {
        List<Track> unheard = concerned(source).filter(track -> isMissed(track) || SilenceCheck.isOffPace(track, result.now)).toList();
        unheard.forEach(track -> track.isAwaited = true);
        return !unheard.isEmpty();
    }

    /** What is still wrong, to be added to the sentence; empty if all is clear. */
    String objection(Alarm.Source source) {
        List<String> all = concerned(source).map(this::objection).filter(text -> !text.isEmpty()).distinct().toList();
        return all.isEmpty() ? "" : "; but " + all.get(0) + (all.size() > 1 ? ", and more is wrong" : "");
    }

    private Stream<Track> concerned(Alarm.Source source) {
        if (!source.sensor().isEmpty()) {
            return tracker.tracks(source.sensor()).stream();
        }
        return tracker.sensors().stream().flatMap(sensor -> sensor.tracks().stream()).filter(track -> source.kind() != Alarm.Kind.DISK
                && (source.host().isEmpty() ? !result.book.retired.has(track.owner.host()) : source.host().equals(track.owner.host())));
    }

    private boolean isMissed(Track track) {
        return SilenceCheck.isQuiet(track, result.now) && !SilenceCheck.isAlive(track, result.now);
    }

    private String objection(Track track) {
        if (isMissed(track)) {
            return track.subject() + " has given no value since " + result.clock(track.lastSign().heard());
        }
        return track.brokenLimit(result.now).map(rule -> track.subject() + " is "
                + Sentences.passed(rule, track.newest.value(), result.scale)).orElse("");
    }
}
