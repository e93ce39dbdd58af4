package sensornet.sensor.submit;

import java.util.List;
import sensornet.sensor.limit.Refusal;

/**
 * The result of submitting a batch of readings.
 *
 * @param taken the number of readings added to the outbox
 * @param known the number of readings skipped as duplicates
 * @param refused the rejected readings, each with its index in the whole batch
 */
public record Submitted(Outcome outcome, int taken, int known, List<Refusal> refused) {
    /** How the wait ended. */
    public enum Outcome {
        /** Every member of the view has every reading that was not refused. */
        CONFIRMED,
        /** The wait timed out. Readings already in the outbox remain queued for the group; the others were not submitted. */
        TIMED_OUT
    }

    public Submitted {
        refused = List.copyOf(refused);
    }

    public boolean isConfirmed() {
        return outcome == Outcome.CONFIRMED;
    }
}
