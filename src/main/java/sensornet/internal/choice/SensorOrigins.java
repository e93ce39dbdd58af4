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
        return choice(id, BluetoothIds.MODEL, BluetoothIds.MODEL)
                .or(() -> BluetoothIds.isThermometer(id) ? Optional.of("Bluetooth thermometer") : Optional.empty());
    }

    /**
     * Returns the device's field that fills a main column, if the group knows it. A mapped field takes precedence over a substitute, and
     * a substitute over the field that was chosen by its title. Several fields are separated by spaces.
     */
    @Internal
    public Optional<String> field(String id, String column) {
        return choice(id, SeenFields.SUBJECT, SeenFields.MAPPED + column)
                .or(() -> choice(id, SeenFields.SUBJECT, SeenFields.SUBSTITUTES + column))
                .or(() -> choice(id, column, "name"));
    }

    private Optional<String> choice(String id, String subject, String member) {
        return logbook.get(FirstChoices.KIND, id + ' ' + subject).map(event -> event.field(member)).filter(text -> !text.isEmpty());
    }

    /** Its serial number. */
    public Optional<String> probe(String id) {
        return probes.ofId(id).map(ProbeClaim::serial);
    }
}
