package sensornet.process.stored;

import java.io.IOException;
import java.util.List;
import sensornet.process.stored.Expectation.Match;

/** Devices whose fields a later release reads differently, and rules about them. {@link StoredFieldsIT} continues each story. */
final class FieldChoices implements Scenario {
    static final String COLD = "{'freezer_temp':-19.5}";
    static final String THERMOSTAT = "{'temperature':9,'current_temperature':1.25}";
    static final String BED_MAP = "--sensor-option=map=bed_temperature:temperature_c";
    static final String CONTACT_MAP = "--sensor-option=map=contact:door";

    @Override
    public String name() {
        return "fields";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return release.is("0.3.0", "0.4.0", "0.6.0", "0.8.0", "0.9.0", "0.10.0");
    }

    /** Returns two readings with the same label, the second at the given time and temperature. */
    static String backlog(long second, int celsius) {
        return "{'readings':[{'ts':%s,'temp':-20,'label':'normal'},{'ts':%s,'temp':%s,'label':'normal'}]}"
                .formatted(second - 1, second, celsius);
    }

    /** Returns three readings of two labelled probes, beginning at the given time. */
    static String gatewayBatch(long second) {
        String item = "{'ts':%s,'label':'%s','temp':%s}";
        return "{'readings':[" + item.formatted(second, "Chest", -3) + ',' + item.formatted(second + 1, "Chest", -4) + ','
                + item.formatted(second + 2, "Deep", -30) + "]}";
    }

    /** Returns readings of two probes that have numbers as well as labels. */
    static String numberedBatch(long second) {
        String item = "{'ts':%s,'channel':%s,'label':'%s','temp':-20}";
        return "{'readings':[" + item.formatted(second, 1, "Chest") + ',' + item.formatted(second + 1, 2, "Deep") + "]}";
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = switch (recording.release().version()) {
            case "0.3.0" -> extraField(recording);
            case "0.4.0" -> secondTemperature(recording);
            case "0.6.0" -> guessedUnit(recording);
            case "0.8.0" -> setPoint(recording);
            case "0.9.0" -> missingFields(recording);
            default -> ambiguousFields(recording);
        };
        recording.expect(host, Match.EXACTLY, Question.text("/readings"));
        host.stop();
    }

    private static StoredHost extraField(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of());
        host.send("fz1", COLD);
        host.post("/alarms/add", "{'rule':'fz* freezer_temp above -15'}");
        return host;
    }

    private static StoredHost secondTemperature(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of());
        host.send("frame1", "{'box_temp':16.5}");
        host.send("frame1", "{'bed_temp':2.5}");
        host.post("/alarms/add", "{'rule':'frame* below 0'}");
        return host;
    }

    private static StoredHost guessedUnit(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of());
        host.send("bed", "{'temp_bed1F':41}");
        host.send("shed", "{'temp_bed1F':41}");
        host.post("/alarms/add", "{'rule':'bed below 0'}");
        host.post("/name", "{'sensor':'bed','name':'Seedlings'}");
        return host;
    }

    private static StoredHost setPoint(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of());
        host.send("hall", THERMOSTAT);
        host.post("/alarms/add", "{'rule':'hall below 4'}");
        return host;
    }

    private static StoredHost missingFields(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of(BED_MAP));
        host.send("hall", "{'temperature':9,'current_temperature':-20}");
        host.send("bed", "{'temperature':12,'bed_temperature':-20}");
        host.send("fz1", "{'temp_current':-20}");
        host.send("fz1", "{'temp':-19}");
        host.send("fz2", "{'temp_current':-20}");
        host.send("fz3", backlog(recording.now().getEpochSecond() - 2, -20));
        host.post("/alarms/add", "{'rule':'* above -15'}");
        return host;
    }

    private static StoredHost ambiguousFields(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, List.of(CONTACT_MAP));
        host.send("gw", gatewayBatch(recording.now().getEpochSecond() - 9));
        host.send("hub", numberedBatch(recording.now().getEpochSecond() - 9));
        host.send("replaced", "{'temp_current':-20}");
        host.send("replaced", "{'temp':-20}");
        host.send("stat", "{'temp_current':-20}");
        host.send("hall", "{'contact':0}");
        return host;
    }
}
