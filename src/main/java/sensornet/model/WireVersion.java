package sensornet.model;

import sensornet.base.Internal;

/** The versions of the wire format. Each contains the one before it. See "Versions" in docs/protocol.md. */
public final class WireVersion {
    /** Release 0.1.0: temperature, humidity and pressure. */
    public static final int FIRST = 1;
    /** Release 0.2.0: further quantities and retention. */
    public static final int FURTHER = 2;
    /** The messages of the logbook. */
    public static final int LOGBOOK = 3;
    /** Release 0.4.0. It has no new message, and says that a peer applies the offsets in the logbook. */
    public static final int CALIBRATION = 4;
    /** Release 0.5.0. It has no new message, and says that a peer reports its findings: without a report, it has none. */
    public static final int FINDINGS = 5;
    /** Release 0.8.0. It has no new message, and says that a peer sends to the people in the logbook. */
    @Internal
    public static final int PEOPLE = 6;
    /** Release 0.9.0. It has no new message, and says that a peer knows drills, and snoozes that end with a recovery. */
    @Internal
    public static final int DRILLS = 7;
    /** Release 0.10.0. It has no new message, and says that a peer knows sensor-only snoozes, and ignores retired probes. */
    @Internal
    public static final int COVERAGE = 8;
    /** What this release reads. */
    public static final int NEWEST = COVERAGE;

    private WireVersion() {
    }
}
