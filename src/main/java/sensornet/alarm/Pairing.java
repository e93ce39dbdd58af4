package sensornet.alarm;

import java.util.Map;
import sensornet.base.Internal;
import sensornet.internal.choice.SensorOrigins;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;

/**
 * Whether a probe is one of a pair. It is part of the probe's {@link SensorMetadata}, so it is the same on every host and outlasts a
 * restart. Only {@link PairChanges} changes it.
 *
 * @param lastTime for a probe that was given up, the time of its last reading on its own clock; a later one brings it back. One
 *     that is expected again keeps it, so that its old values stay out of the alarms
 */
@Internal
public record Pairing(State state, long lastTime) {
    public static final Pairing NONE = new Pairing(State.NONE, 0);
    static final Pairing PAIRED = new Pairing(State.PAIRED, 0);

    /** A single probe has the first, and so has one that was replaced. The last two are those of {@link ProbeRole}. */
    enum State { NONE, PAIRED, LOST, GONE }

    public static Pairing of(Logbook logbook, String id) {
        return logbook.get(SensorOrigins.MEMO, id).map(Pairing::of).orElse(NONE);
    }

    static Pairing of(LogbookEvent metadata) {
        if (!metadata.field("lost").isEmpty()) {
            return new Pairing(State.LOST, Alarm.whole(metadata, "lost"));
        }
        if (!metadata.field("gone").isEmpty()) {
            return new Pairing(State.GONE, Alarm.whole(metadata, "gone"));
        }
        return metadata.field("twin").equals("true") ? new Pairing(State.PAIRED, Alarm.whole(metadata, "after")) : NONE;
    }

    /** Release 0.7.0 reads only {@code twin}. It takes a probe that was given up for a replaced one, and does not ring for it either. */
    Map<String, String> fields() {
        return switch (state) {
            case NONE -> Map.of("twin", "false");
            case PAIRED -> Map.of("twin", "true", "after", Long.toString(lastTime));
            case LOST -> Map.of("twin", "false", "lost", Long.toString(lastTime));
            case GONE -> Map.of("twin", "false", "gone", Long.toString(lastTime));
        };
    }

    /** Whether the probe has a place in a pair, even if it was given up. */
    public boolean isMember() {
        return state != State.NONE;
    }

    /** A probe that was given up, and has lost its sensor's name since, is shown nowhere until it reports again. */
    public boolean isDiscarded(boolean hasName) {
        return isGivenUp() && !hasName;
    }

    boolean isGivenUp() {
        return state == State.LOST || state == State.GONE;
    }

    Pairing expectedAgain() {
        return new Pairing(State.PAIRED, lastTime);
    }

    Pairing gone() {
        return new Pairing(State.GONE, lastTime);
    }

    /** @param isOutlived whether another id of its sensor has gone on while this one missed three readings */
    public ProbeRole role(boolean isQuiet, boolean isOutlived) {
        ProbeRole expected = isQuiet ? ProbeRole.SILENT : ProbeRole.LIVING;
        return switch (state) {
            case NONE -> isOutlived ? ProbeRole.GONE : expected;
            case PAIRED -> expected;
            case LOST -> ProbeRole.LOST;
            case GONE -> ProbeRole.GONE;
        };
    }
}
