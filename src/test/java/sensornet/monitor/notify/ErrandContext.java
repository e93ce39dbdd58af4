package sensornet.monitor.notify;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.SensorLabel;
import sensornet.monitor.notify.message.SummaryHooks;

/** The surroundings of an errand, for tests of one sender. */
public final class ErrandContext implements Errand.Context {
    public final List<ButtonTap> taps = new ArrayList<>();
    public final Map<String, SensorLabel> ringing = new HashMap<>();
    public final List<String> lastValues = new ArrayList<>();
    public String link = "";
    public String report = "<p>Kühlraum</p>";

    @Override
    public String group() {
        return "lab";
    }

    @Override
    public String title() {
        return "";
    }

    @Override
    public String link() {
        return link;
    }

    @Override
    public SensorLabel label(String sensor, String host) {
        return new SensorLabel("Freezer " + sensor.replaceFirst("^0+", ""), "Kühlraum");
    }

    @Override
    public Map<String, SensorLabel> ringing() {
        return ringing;
    }

    @Override
    public List<String> lastValues() {
        return lastValues;
    }

    @Override
    public Optional<SummaryHooks.Attachment> attachment(Memo memo) {
        return Optional.of(new SummaryHooks.Attachment("report.html", report));
    }

    @Override
    public void tapped(ButtonTap tap) {
        taps.add(tap);
    }

    @Override
    public void closeOnAbort(Closeable connection) {
        // No such test aborts.
    }
}
