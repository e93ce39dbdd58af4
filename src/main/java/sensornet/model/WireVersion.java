package sensornet.model;

import sensornet.base.Internal;

/** The versions of the wire format. Each contains the one before it. See "Versions" in docs/protocol.md. */
public final class WireVersion {
    /** Release 0.1.0: temperature, humidity and pressure. */
    public static final int FIRST = 1;
    /** Release 0.2.0: adds extra fields ("further" quantities) and retention. */
    public static final int FURTHER = 2;
    /** Adds the messages that replicate the logbook. */
    public static final int LOGBOOK = 3;
    /** Release 0.4.0. Adds no message, but signals that a peer applies the calibration offsets in the logbook. */
    public static final int CALIBRATION = 4;
    /** Release 0.5.0. Adds no message, but signals that a peer reports its findings, so no report means no findings. */
    public static final int FINDINGS = 5;
    /** Release 0.8.0. Adds no message, but signals that a peer notifies the people listed in the logbook. */
    @Internal
    public static final int PEOPLE = 6;
    /** Release 0.9.0. Adds no message, but signals that a peer supports drills, and snoozes that end with a recovery. */
    @Internal
    public static final int DRILLS = 7;
    /** Release 0.10.0. Adds no message, but signals that a peer supports sensor-only snoozes, and ignores retired probes. */
    @Internal
    public static final int COVERAGE = 8;
    /** Release 0.12.0. Adds no message, but signals that a peer reads the wired probes that were added on the dashboard. */
    @Internal
    public static final int PROBES = 9;
    /** Release 0.14.0. Adds no message, but signals that a peer accepts the tokens of named links. */
    @Internal
    public static final int LINKS = 10;
    /** The highest version that this release can read. */
    public static final int NEWEST = LINKS;

    private WireVersion() {
    }
}
