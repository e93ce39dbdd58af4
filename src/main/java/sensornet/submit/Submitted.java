package sensornet.submit;

import java.util.List;
import sensornet.sensor.limit.Refusal;

/**
 * What became of a batch.
 *
 * @param taken readings that went into the outbox
 * @param known readings that were skipped because the record has them
 * @param refused each index is a place in the whole batch
 */
public record Submitted(Outcome outcome, int taken, int known, List<Refusal> refused) {
    /** How the wait ended. */
    public enum Outcome {
        /** Every member of the view has every reading that was not refused. */
        CONFIRMED,
        /** The time ran out. The readings that were taken still wait for the group; the others were not submitted. */
        TIMED_OUT
    }

    public Submitted {
        refused = List.copyOf(refused);
    }

    public boolean isConfirmed() {
        return outcome == Outcome.CONFIRMED;
    }
}
