package sensornet.domain.series;

import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.ValueKind;

/**
 * Carries the last value of an on/off column, such as a door or leak contact, forward over readings that lack it. A contact may report only
 * changes, in which case any other reading from its device confirms the last value. A contact that mostly repeats its value is treated as
 * polled, and its value is not carried forward. Not thread-safe.
 */
public final class HeldState {
    /** Radio sensors repeat each message within this time. */
    static final long REPEAT_MS = 2_000;
    private static final int POLLED_REPEATS = 3;
    private static final int MAX_REPEATS = 8;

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
     * Accepts the device's next reading, in time order.
     *
     * @param value NaN if the reading lacks this column
     * @return the value that the reading gives or confirms, or NaN if there is none
     */
    public double next(long time, double value) {
        if (!canBeState) {
            return value;
        }
        if (Double.isNaN(value)) {
            return isHeld() ? last : value;
        }
        canBeState = KindEvidence.isBit(value); // Any value other than 0 or 1 shows that the column is not a state.
        if (Double.compare(value, last) != 0) {
            isState |= !Double.isNaN(last);
            repeats = Math.max(0, repeats - 1);
        } else if (time - lastTime > REPEAT_MS) {
            repeats = Math.min(MAX_REPEATS, repeats + 1);
        }
        last = value;
        lastTime = time;
        return value;
    }

    /** Whether the contact reports only changes. Any reading of its device is then a sign of life, even before the first value. */
    public boolean isHeld() {
        return canBeState && isState && repeats < POLLED_REPEATS;
    }
}
