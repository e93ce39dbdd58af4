package sensornet.internal.choice;

import java.util.Optional;
import sensornet.base.Internal;
import sensornet.logbook.Logbook;

/** Where the readings of an id come from, as far as the logbook knows: of watched sensors, and of probes with a serial number. */
public final class SensorOrigins {
    /** What the alarms remember of a watched id. */
    public static final String MEMO = "alarm.sensor";

    private final Logbook logbook;
    private final ProbeIds probes;

    public SensorOrigins(Logbook logbook) {
        this.logbook = logbook;
        probes = new ProbeIds(logbook.all(ProbeClaim.KIND));
    }

    public Optional<String> host(String id) {
        return probes.ofId(id).map(ProbeClaim::host).or(() -> logbook.get(MEMO, id).map(memo -> memo.field("host")))
                .filter(host -> !host.isEmpty());
    }

    /** Of a Bluetooth thermometer. The logbook keeps only so many models, and the page needs one to offer a new thermometer a name. */
    public Optional<String> model(String id) {
        return logbook.get(FirstChoices.KIND, id + ' ' + BluetoothIds.MODEL).map(event -> event.field(BluetoothIds.MODEL))
                .or(() -> BluetoothIds.isThermometer(id) ? Optional.of("Bluetooth thermometer") : Optional.empty());
    }

    /** Returns the device's fields that {@code map} directs to that main column, separated by spaces. */
    @Internal
    public Optional<String> mapped(String id, String column) {
        return logbook.get(FirstChoices.KIND, id + ' ' + SeenFields.SUBJECT).map(event -> event.field(SeenFields.MAPPED + column))
                .filter(fields -> !fields.isEmpty());
    }

    /** Its serial number. */
    public Optional<String> probe(String id) {
        return probes.ofId(id).map(ProbeClaim::serial);
    }
}
