package sensornet.domain.choice;

import java.util.Optional;
import sensornet.replication.logbook.Logbook;

/** Looks up where a sensor's readings come from. The logbook has the host only for monitored sensors and 1-Wire probes. */
public final class SensorOrigins {
    /** The logbook kind under which the alarm engine stores what it knows about a monitored id. */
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

    /**
     * Returns a Bluetooth thermometer's model, or empty for other sensors. It falls back to a generic label, because the logbook stores a
     * limited number of models, and the dashboard needs a model to offer naming a new thermometer.
     */
    public Optional<String> model(String id) {
        return choice(id, BluetoothIds.MODEL, BluetoothIds.MODEL)
                .or(() -> BluetoothIds.isThermometer(id) ? Optional.of("Bluetooth thermometer") : Optional.empty());
    }

    /**
     * Returns the device's field that fills a main column, if the group knows it. A mapped field takes precedence over a substitute, and
     * a substitute over the field that was chosen by its title. Several fields are separated by spaces.
     */
    public Optional<String> field(String id, String column) {
        return choice(id, SeenFields.SUBJECT, SeenFields.MAPPED + column)
                .or(() -> choice(id, SeenFields.SUBJECT, SeenFields.SUBSTITUTES + column))
                .or(() -> choice(id, column, "name"));
    }

    private Optional<String> choice(String id, String subject, String member) {
        return logbook.get(FirstChoices.KIND, id + ' ' + subject).map(event -> event.field(member)).filter(text -> !text.isEmpty());
    }

    /** Returns the serial number of the probe that has this id, if known. */
    public Optional<String> probe(String id) {
        return probes.ofId(id).map(ProbeClaim::serial);
    }
}
