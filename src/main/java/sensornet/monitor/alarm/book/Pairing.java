package sensornet.monitor.alarm.book;

import java.util.Map;
import sensornet.domain.choice.SensorOrigins;
import sensornet.monitor.alarm.notice.ProbeRole;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A probe's membership in a redundant pair. It is stored in the probe's {@link SensorMetadata}, so it is the same on every host and
 * survives a restart. {@code PairChanges} changes it, and {@code WatchList} normally deletes it once the probe is no longer monitored.
 *
 * @param lastTime for a probe that was given up, the timestamp of its last reading, on its own clock; newer readings reinstate the probe.
 *     The timestamp is kept when the probe is expected again, so that alarms ignore its old values
 */
public record Pairing(State state, long lastTime) {
    public static final Pairing NONE = new Pairing(State.NONE, 0);
    public static final Pairing PAIRED = new Pairing(State.PAIRED, 0);

    /** NONE is for a single or a replaced probe. LOST and GONE mean the same as in {@link ProbeRole}. */
    public enum State { NONE, PAIRED, LOST, GONE }

    public static Pairing of(Logbook logbook, String id) {
        return logbook.get(SensorOrigins.MEMO, id).map(Pairing::of).orElse(NONE);
    }

    static Pairing of(LogbookEvent metadata) {
        if (!metadata.field("lost").isEmpty()) {
            return new Pairing(State.LOST, Alarm.longField(metadata, "lost"));
        }
        if (!metadata.field("gone").isEmpty()) {
            return new Pairing(State.GONE, Alarm.longField(metadata, "gone"));
        }
        return metadata.field("twin").equals("true") ? new Pairing(State.PAIRED, Alarm.longField(metadata, "after")) : NONE;
    }

    /** Returns the logbook fields that store this pairing. */
    Map<String, String> fields() {
        return switch (state) {
            case NONE -> Map.of("twin", "false");
            case PAIRED -> Map.of("twin", "true", "after", Long.toString(lastTime));
            case LOST -> Map.of("twin", "false", "lost", Long.toString(lastTime));
            case GONE -> Map.of("twin", "false", "gone", Long.toString(lastTime));
        };
    }

    /** Returns whether the probe belongs to a redundant pair. A LOST or GONE probe still belongs to its pair. */
    public boolean isMember() {
        return state != State.NONE;
    }

    /** Returns whether the probe is LOST or GONE and no longer has a sensor name. Such a probe is hidden until it reports again. */
    public boolean isDiscarded(boolean hasName) {
        return isGivenUp() && !hasName;
    }

    public boolean isGivenUp() {
        return state == State.LOST || state == State.GONE;
    }

    public Pairing expectedAgain() {
        return new Pairing(State.PAIRED, lastTime);
    }

    public Pairing gone() {
        return new Pairing(State.GONE, lastTime);
    }

    /** @param isOutlived whether another probe of the same sensor kept reporting while this probe missed three readings */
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
