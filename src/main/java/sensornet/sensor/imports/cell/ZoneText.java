package sensornet.sensor.imports.cell;

import java.time.ZoneId;
import sensornet.base.text.ZoneNames;

/** Recognizes time zone names in column titles, remarks, cells and command-line options. */
public final class ZoneText {
    private ZoneText() {
    }

    /**
     * Parses the value of {@code --time-zone}.
     *
     * @throws IllegalArgumentException if the zone is invalid, with a one-line message for the user
     */
    public static ZoneId given(String text) {
        return ZoneNames.parse(text, ZoneId.systemDefault()).orElseThrow(
                () -> new IllegalArgumentException("--time-zone " + text
                        + " is not a valid time zone: give one such as Europe/Berlin, UTC or +01:00"));
    }
}
