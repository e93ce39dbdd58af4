package sensornet.internal.series;

import sensornet.internal.quantity.ColumnMeaning;
import sensornet.internal.quantity.ValueKind;

/**
 * Carries the last value of a state, such as a door or a leak contact, over readings that lack it. Such a contact may report only its
 * changes, and then any other reading of its device says that it is still as it was. A contact that mostly repeats its value is polled
 * instead, so a reading without it means that the value is missing. Not thread-safe.
 */
public final class HeldState {
    /** Radio sensors repeat each message within this time. */
    static final long REPEAT_MS = 2_000;
    private static final int POLLED = 3;
    private static final int MOST_REPEATS = 8;

    private boolean canBeState;
    private boolean isState;
    private double last = Double.NaN;
    private long lastTime;
    private int repeats;

    public HeldState(ColumnMeaning meaning) {
        canBeState = KindEvidence.canBeState(meaning) && !meaning.isHousekeeping();
        isState = canBeState && meaning.kind() == ValueKind.STATE;
    }

    /**
     * Takes the readings of the device in the order of time.
     *
     * @param value NaN if this one lacks the state
     * @return the value that the reading gives or confirms; NaN if none
     */
    public double next(long time, double value) {
        if (!canBeState) {
            return value;
        }
        if (Double.isNaN(value)) {
            return isHeld() ? last : value;
        }
        canBeState = KindEvidence.isBit(value); // a gauge that passes 0 and 1 is none
        if (Double.compare(value, last) != 0) {
            isState |= !Double.isNaN(last);
            repeats = Math.max(0, repeats - 1);
        } else if (time - lastTime > REPEAT_MS) {
            repeats = Math.min(MOST_REPEATS, repeats + 1);
        }
        last = value;
        lastTime = time;
        return value;
    }

    /** Whether the readings of its device are its signs of life, also while its value is not known. */
    public boolean isHeld() {
        return canBeState && isState && repeats < POLLED;
    }
}
