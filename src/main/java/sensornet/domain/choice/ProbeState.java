package sensornet.domain.choice;

import java.util.Arrays;
import java.util.Locale;

/** The state of a wired probe that no option reads: either a host reads it, or the state says why none does. */
public enum ProbeState {
    /** The owner has added the probe on the dashboard. */
    ADDED,
    /** The probe belongs to no sensor yet. */
    NEW,
    /** The probe has fallen silent on one host, and is now connected to another. */
    MOVED,
    IGNORED,
    REMOVED,
    REPLACED,
    RETIRED,
    /** The logbook has no entry for the probe. */
    NONE;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static ProbeState of(String word) {
        return Arrays.stream(values()).filter(state -> state.word().equals(word)).findAny().orElse(NONE);
    }
}
