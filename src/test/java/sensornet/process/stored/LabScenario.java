package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import sensornet.process.PeerProcess;
import sensornet.process.stored.Expectation.Match;

/** A lab that uses every feature of its release, so that its logbook has as many kinds of entries as possible. */
final class LabScenario implements Scenario {
    /** When the host starts for the second and last time, after a power failure. */
    static final Instant NEXT_DAY = Recording.START.plus(Duration.ofHours(25));
    private static final String DAYS = "from=2025-06-08&to=2025-06-10&time-zone=Europe/Berlin";

    @Override
    public String name() {
        return "lab";
    }

    @Override
    public boolean isStoredFor(Release release) {
        return true;
    }

    @Override
    public void write(Recording recording) throws IOException {
        if (!recording.since("0.3.0")) {
            StoredHost host = recording.start(StoredHost.ID, List.of());
            host.record(rows(recording));
            expectRows(recording, host);
            host.stop();
            return;
        }
        try (LabAlarms alarms = new LabAlarms(recording)) {
            LabProbes probes = new LabProbes(recording);
            List<String> options = new ArrayList<>(alarms.options());
            options.addAll(probes.options());
            StoredHost host = recording.launch(StoredHost.ID, probes.wrapper(), options).awaitReady();
            host.record(rows(recording));
            describeSensors(recording, host);
            importFiles(recording, host);
            probes.play(host);
            alarms.play(host);
            PeerProcess.kill9(List.of(host.process()));

            recording.setClock(NEXT_DAY);
            options.remove(LabAlarms.HORN);
            host = recording.launch(StoredHost.ID, probes.wrapper(), options).awaitReady();
            alarms.playAfterRestart(host);
            expectRows(recording, host);
            expectSettings(recording, host);
            expectReport(recording, host);
            alarms.expect(host);
            probes.expect(host);
            host.stop();
        }
    }

    private static List<String> rows(Recording recording) {
        List<String> lines = new ArrayList<>(List.of("DATA|attic|2025-06-08T00:00:01Z|20.10|40|1013.2",
                "DATA|hall|2025-06-08T00:00:02Z|-0.5||", "attic,2025-06-08T01:00:03+01:00,+20.30,,",
                "DATA|attic|2025-06-08T00:00:04.5Z||41|", "DATA|spare|2025-06-08T00:00:05Z|19||"));
        if (recording.since("0.2.0")) {
            lines.add("DATA|hall|2025-06-08T00:00:05Z|21|||co2_ppm=612");
        }
        // The cold room has a gap on the first day, and is too warm for three hours on the second.
        for (int hour = 0; hour < 46; hour++) {
            Instant time = Instant.parse("2025-06-07T22:00:00Z").plus(Duration.ofHours(hour));
            double celsius = hour >= 30 && hour < 33 ? 9.5 : 3 + hour % 4 / 2.0;
            if (hour < 10 || hour > 15) {
                lines.add("DATA|cold|" + time + "|" + celsius + "||");
            }
        }
        return lines;
    }

    private static void describeSensors(Recording recording, StoredHost host) {
        host.await("/sensors", "cold");
        host.post("/name", "{'sensor':'cold','name':'Kühlraum 1'}");
        host.post("/name", "{'sensor':'hall','name':'Lobby'}");
        host.post("/name", "{'sensor':'hall','undo':true}");
        host.post("/hide", "{'pattern':'spare'}");
        host.post("/alarms/add", "{'rule':'cold above 8 for 1h'}");
        host.post("/note", "{'sensor':'cold','text':'Door left open | 50% + more','from':'2025-06-09T04:00:00Z'}");
        host.post("/note", "{'sensor':'cold','text':'Cleaning','exclude':true,'from':'2025-06-08T18:00:00Z','to':'2025-06-08T19:30:00Z'}");
        if (recording.since("0.4.0")) {
            host.post("/place", "{'pattern':'cold','place':'Cellar'}");
            host.post("/set", "{'setting':'title','value':'Test lab'}");
            host.post("/calibrate", "{'sensor':'attic','offset':'-0.5','due':'2026-06-01','certificate':'C-17'}");
            host.send("attic", "{'temperature':22}");
            host.send("box", "{'box_temp':16.5}");
        }
        if (recording.since("0.9.0")) {
            host.post("/instruct", "{'sensor':'cold','text':'Move the boxes.'}");
        }
    }

    private static void importFiles(Recording recording, StoredHost host) throws IOException {
        importFile(recording, host, "right.csv", "2025-06-08T10:00:00Z,logger,5.5\n2025-06-08T11:00:00Z,logger,6.5\n");
        if (recording.since("0.4.0")) {
            importFile(recording, host, "wrong.csv", "2025-06-08T12:00:00Z,logger,55\n2025-06-08T13:00:00Z,logger,65\n");
            host.post("/import/undo", "{'id':'last'}");
        }
    }

    private static void importFile(Recording recording, StoredHost host, String name, String rows) throws IOException {
        Files.writeString(recording.folder().resolve(name), "timestamp,sensor_id,temperature_c\n" + rows);
        recording.run(host, List.of("import", name));
    }

    private static void expectRows(Recording recording, StoredHost host) throws IOException {
        recording.expect(host, Match.EXACTLY, Question.text(recording.since("0.2.0") ? "/readings?identity" : "/readings"));
        recording.expect(host, Match.EXACTLY, Question.text("/readings?format=json&limit=6"));
        if (recording.since("0.2.0")) {
            recording.expect(host, Match.EXACTLY, Question.text("/query?sensor=cold&from=2025-06-08&to=2025-06-10&points=4&format=csv"));
        }
    }

    private static void expectSettings(Recording recording, StoredHost host) throws IOException {
        recording.expect(host, Match.EXACTLY, Question.of("/catalog", ".names", "id name"));
        recording.expect(host, Match.EXACTLY, Question.of("/catalog", ".hidden", "pattern stop_recording retired by since"));
        recording.expect(host, Match.EXACTLY, Question.of("/catalog", ".notes", "sensor from to exclude by written text"));
        recording.expect(host, Match.EXACTLY, Question.of("/sensors?sort=name", ".sensors", "name ids place instruction"));
        if (recording.since("0.4.0")) {
            recording.expect(host, Match.EXACTLY, Question.of("/catalog", ".", "title unit"));
            recording.expect(host, Match.EXACTLY, Question.of("/calibrations", ".calibrations", "id offset due certificate by at"));
            recording.expect(host, Match.EXACTLY, Question.of("/imports", ".imports", "id at by sensors from to can_undo undone"));
        }
    }

    private static void expectReport(Recording recording, StoredHost host) throws IOException {
        recording.expect(host, Match.EXACTLY, Question.text("/export?sensor=logger&" + DAYS));
        recording.expect(host, Match.EXACTLY, Question.of("/report?format=csv&sensor=cold&sensor=logger&" + DAYS, "csv", ""));
        recording.expect(host, Match.EXACTLY, Question.reportHash("/report?sensor=cold&" + DAYS));
    }
}
