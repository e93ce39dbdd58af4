package sensornet.domain.quantity;

import java.util.Locale;

/** The kind of value in a column, which determines the statistics that apply to it. */
public enum ValueKind {
    /** A level that rises and falls, such as a temperature. It is summarised by its mean. */
    GAUGE,
    /** A running total that may reset to 0, such as rainfall. It is summarised by its increase. */
    COUNTER,
    /** An on/off value, 0 or 1, such as a door contact. */
    STATE;

    /** Returns the name of this kind in JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
