package sensornet.imports.cell;

import java.time.ZoneId;
import java.util.List;
import sensornet.base.text.ZoneNames;

/** Names of time zones in titles, remarks, cells and options. */
public final class ZoneText {
    private ZoneText() {
    }

    /** The zones that the text may name: none, one, or several for an abbreviation such as CST. */
    public static List<ZoneId> find(String text) {
        return ZoneNames.find(text);
    }

    /**
     * A zone that the user gives.
     *
     * @throws IllegalArgumentException with one line
     */
    public static ZoneId given(String text) {
        return ZoneNames.parse(text, ZoneId.systemDefault()).orElseThrow(
                () -> new IllegalArgumentException("--time-zone " + text
                        + " is not a valid time zone: give one such as Europe/Berlin, UTC or +01:00"));
    }
}
