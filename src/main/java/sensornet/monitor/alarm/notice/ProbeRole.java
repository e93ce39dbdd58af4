package sensornet.monitor.alarm.notice;

import java.util.Locale;

/** A probe's current status within its sensor, as computed by {@code Pairing.role}. */
public enum ProbeRole {
    LIVING,
    /** The probe has stopped reporting, but is still expected to report. */
    SILENT,
    /** The probe's silence was acknowledged while another probe was reporting. It raises no more alarms, but is shown as missing. */
    LOST,
    /** The probe was replaced, or has left its pair permanently. It is not reported as missing. */
    GONE;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
