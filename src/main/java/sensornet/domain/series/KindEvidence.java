package sensornet.domain.series;

import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.UnitOfMeasure;
import sensornet.domain.quantity.ValueKind;

/** Checks the {@link ValueKind} that a column's name suggests against the column's values, which must arrive in time order. */
public final class KindEvidence {
    private static final int FEW_RESETS = 2;
    /** A column named like a counter is a gauge if it falls about as often as it rises, as rain per interval or a tank level does. */
    private static final double FALLS_PER_RISE = 0.8;

    private final ColumnMeaning meaning;
    private double previous = Double.NaN;
    private long rises;
    private long falls;
    private boolean hasZero;
    private boolean hasOne;
    private boolean hasOthers;

    public KindEvidence(ColumnMeaning meaning) {
        this.meaning = meaning;
    }

    /** Returns whether the column could hold an on/off state: it has no unit, and is neither a counter nor a temperature. */
    static boolean canBeState(ColumnMeaning meaning) {
        return meaning.unit() == UnitOfMeasure.NONE && meaning.kind() != ValueKind.COUNTER && !meaning.isTemperature();
    }

    static boolean isBit(double value) {
        return value == 0 || value == 1;
    }

    /** Adds the minimum and maximum of a short time span. For a single reading, pass its value as both. */
    public void add(double min, double max) {
        if (min < previous) {
            falls++;
        } else if (max > previous) {
            rises++;
        }
        previous = max;
        hasZero |= min == 0;
        hasOne |= max == 1;
        hasOthers |= !isBit(min) || !isBit(max);
    }

    public ValueKind kind() {
        if (meaning.kind() == ValueKind.COUNTER) {
            return falls > FEW_RESETS && falls >= FALLS_PER_RISE * rises ? ValueKind.GAUGE : ValueKind.COUNTER;
        }
        boolean isState = meaning.kind() == ValueKind.STATE || (canBeState(meaning) && hasZero && hasOne);
        return isState && !hasOthers ? ValueKind.STATE : ValueKind.GAUGE;
    }
}
