package sensornet.process.stored;

import java.io.IOException;
import java.util.List;
import sensornet.process.Await;
import sensornet.process.WrittenRows;
import sensornet.process.stored.Expectation.Match;

/**
 * Devices that got other ids or columns in some release than a new device gets today. After the upgrade, each must continue in the same
 * file and columns, because rules and spreadsheets refer to them.
 */
final class Devices implements Scenario {
    private static final List<String> LINES = List.of(
            // Release 0.2.0 joined the tags of a series in the order in which they came.
            "climate,site=barn,floor=2 temperature=6.5",
            // Releases up to 0.4.0 left the serial number out of the id, and those up to 0.5.0 the place.
            "{'model':'serial','serialno':'0c11','temp':21}",
            "{'model':'inner','data':{'id':3,'temp':4}}",
            "{'model':'place','data':{'location':'hall','temperature':4.5}}",
            // Release 0.6.0 took a position for a place.
            "{'device':'van','data':{'temperature':-21.25,'location':'48.1371,11.5754'}}",
            // These fields were extra fields in some releases, and filled a main column in others.
            "{'sensor':'chest','freezer_temp':-19.5}",
            "{'sensor':'dewar','Dewar (°C)':-188.25}",
            "{'sensor':'sauna','temp_sauna':81}",
            "{'sensor':'tunnel','high_tunnel_temp':4.5,'high_tunnel_temp_max':9}",
            "{'sensor':'listed','sensors':[{'type':'temperature','v':2.9,'current':-18.5}]}",
            "{'sensor':'pair','DS18B20-1':{'Temperature':41},'DS18B20-2':{'Temperature':-4},'TempUnit':'F'}",
            // Tasmota renumbers its probes when one is missing.
            "{'sensor':'tasmota','DS18B20-1':{'Id':'0000A1000022','Temperature':-23}}",
            "{'sensor':'tasmota','DS18B20-1':{'Id':'0000A1000011','Temperature':-18},'DS18B20-2':{'Id':'0000A1000022','Temperature':-22}}",
            "{'sensor':'nested','temp':4,'timestamp':{'value':1740808800}}",
            "{'sensor':'damp','temperature_F':41,'dewpoint':30,'TempUnit':'F'}",
            "temperature,sensor_id=cellar,unit=C value=11.5");

    @Override
    public String name() {
        return "devices";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return true;
    }

    @Override
    public List<String> options() {
        return List.of(
                // Release 0.1.0 appended "-1" to the id of the first of several sources.
                "--sensor", printing("{'temperature_C':21.5}"),
                // It also added no checksum to an id from which it had removed characters.
                "--sensor", "radio=" + printing("{'model':'Acme Rain/2','id':9,'channel':1,'temperature_C':5.5}"));
    }

    /** Returns a source that gives one reading, and then outlasts the test. */
    private static String printing(String json) {
        return "follow:echo '" + json.replace('\'', '"') + "'; exec sleep 300";
    }

    @Override
    public void write(Recording recording) throws IOException {
        StoredHost host = recording.start(StoredHost.ID, options());
        Await.until("both programs have a row", () -> host.process().csv().rowCount() == 2);
        for (WrittenRows.Row row : host.process().csv().rows()) {
            // The current build runs each program once more when it starts.
            String line = row.sensor() + " | " + row.values().split(",")[0];
            recording.expect(Match.EXACTLY, Question.of("/readings?format=csv&sensor=" + row.sensor(), "csv", "sensor_id temperature_c"),
                    List.of(line, line));
        }
        for (String line : LINES) {
            Question question = Question.input(line);
            List<String> values = question.ask(host);
            if (!values.isEmpty()) {
                recording.expect(Match.AT_LEAST, question, values);
            }
        }
        host.stop();
    }
}
