package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.monitor.notify.NtfyServer;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.stored.Expectation.Match;

/** The alarms and notifications of the {@link LabScenario}. The id of each freezer says what has become of it at the end. */
final class LabAlarms implements AutoCloseable {
    /** A channel that the owner removes while another host with that channel is off. */
    static final String HORN = "--notify=horn=run:true";
    private static final List<String> FREEZERS = List.of("fz-thawed", "fz-acked", "fz-open", "fz-hidden", "fz-retired");
    private static final String MORNING = "{'schedule':'daily 07:05 UTC'}";

    private final Recording recording;
    private final NtfyServer ntfy;
    private final StandIn siren = new StandIn();
    private final StandIn pushover = new StandIn();
    private final StandIn broken = new StandIn();

    LabAlarms(Recording recording) throws IOException {
        this.recording = recording;
        ntfy = new NtfyServer(recording.folder(), "visitor-request-limit-burst: 100000\n");
        pushover.answer(200, "{\"status\":1,\"receipt\":\"r1\"}");
        broken.answer(403, "forbidden");
    }

    List<String> options() {
        List<String> options = new ArrayList<>(List.of(HORN));
        options.add("--notify=maria=ntfy://" + ntfy.address() + "/lab" + (recording.since("0.4.0") ? "?reply=yes&dark=45m" : ""));
        options.add("--notify=siren=http://" + siren.address() + "/");
        options.add("--notify=broken=http://" + broken.address() + "/");
        if (recording.since("0.4.0")) {
            options.add("--notify=pager=pover://user@app?priority=emergency&server=http://" + pushover.address());
        }
        return options;
    }

    void play(StoredHost host) throws IOException {
        FREEZERS.forEach(sensor -> reads(host, sensor, -20));
        host.post("/alarms/add", "{'rule':'fz* above -15 until -18'}");
        host.post("/alarms/add", "{'rule':'fz-retired below -30'}");
        host.post("/alarms/add", "{'rule':'hall above 50'}");
        host.post("/alarms/remove", "{'rule':'hall above 50'}");
        if (recording.since("0.8.0")) {
            addPeople(host);
        }
        if (recording.since("0.5.0")) {
            host.post("/retire", "{'host':'fz-retired'}");
        }
        if (recording.since("0.4.0")) {
            sendMorningMessages(host);
        }
        if (recording.since("0.6.0")) {
            pairProbes(host);
        }
        raiseAlarms(host);
        loseHosts(host);
    }

    private static void addPeople(StoredHost host) {
        host.post("/people/add", "{'name':'Anna','after':'30m'}");
        host.post("/people/set", "{'name':'Anna','new_code':true}");
    }

    private void sendMorningMessages(StoredHost host) throws IOException {
        host.post("/summary/add", MORNING);
        host.post("/summary/check", "{'by':'Maria'}");
        if (recording.since("0.9.0")) {
            host.post("/alarms/test", "{'to':'maria'}");
            Await.until("the test arrives", () -> !ntfy.titled("Test").isEmpty());
            ntfy.tap(ntfy.titled("Test").get(0), "I hear it");
            awaitKinds(host, "notify.answer");
            host.post("/drill/set", MORNING);
        }
        recording.setClock(Recording.START.plus(Duration.ofMinutes(6)));
        Await.until("the summary arrives", () -> summary().isPresent());
        ntfy.tap(summary().orElseThrow(), "Checked");
        awaitKinds(host, "summary.sent", "summary.taps");
        if (recording.since("0.9.0")) {
            awaitKinds(host, "notify.drill", "notify.asked");
        }
    }

    private Optional<Map<?, ?>> summary() {
        return ntfy.poll("").stream().filter(message -> String.valueOf(message.get("actions")).contains("Checked")).findFirst();
    }

    private static void pairProbes(StoredHost host) {
        List<String> probes = List.of("pair-a", "pair-b");
        for (String probe : probes) {
            reads(host, probe, 4);
            host.post("/name", "{'sensor':'" + probe + "','name':'Vaccines'}");
        }
        host.post("/alarms/add", "{'rule':'Vaccines above 8'}");
        Await.until("the probes are a pair", () -> {
            probes.forEach(probe -> reads(host, probe, 4));
            return host.get("/logbook?kind=alarm.sensor").contains("\"twin\":\"true\"");
        });
    }

    private void raiseAlarms(StoredHost host) {
        // This rule raises a silence alarm. If it came earlier, it would postpone the drill.
        host.post("/alarms/add", "{'rule':'attic humidity above 90 for 10m'}");
        for (String sensor : List.of("fz-thawed", "fz-acked", "fz-open", "fz-hidden")) {
            reads(host, sensor, -12);
            awaitSiren(sensor, "raised");
        }
        host.post("/alarms/ack", "{'sensor':'fz-acked','comment':'On my way'}");
        host.post("/hide", "{'pattern':'fz-hidden'}");
        reads(host, "fz-thawed", -20);
        awaitSiren("fz-thawed", "cleared");
    }

    /** The host lab2 fails, and lab3 is retired after it has returned without its data and its channel. */
    private void loseHosts(StoredHost host) throws IOException {
        StoredHost second = recording.start("lab2", List.of(HORN, "--notify", "lamp=run:true"));
        StoredHost third = recording.start("lab3", List.of("--notify", "bell=run:true"));
        Peers.awaitOneGroup(List.of(host.process(), second.process(), third.process()));
        host.await("/logbook?kind=channels", "bell");
        third.stop();
        Files.move(third.directory(), recording.folder().resolve("lost-card"));
        third = recording.start("lab3", List.of());
        Peers.awaitOneGroup(List.of(host.process(), second.process(), third.process()));
        if (recording.since("0.7.0")) {
            awaitKinds(host, "notify.lost");
        }
        PeerProcess.kill9(List.of(second.process(), third.process()));
        Peers.awaitOneGroup(List.of(host.process()));
        host.post("/retire", "{'host':'lab3'}");
        awaitKinds(host, "host.gone");
    }

    void playAfterRestart(StoredHost host) throws IOException {
        reads(host, "fz-open", -12);
        reads(host, "fz-acked", -12);
        reads(host, "fz-snoozed", -20);
        host.post("/alarms/snooze", "{'sensor':'fz-snoozed','for':'6h','comment':'Service'}");
        reads(host, "fz-snoozed", -4);
        if (recording.since("0.9.0")) {
            reads(host, "fz-defrosted", -20);
            host.post("/alarms/defrost", "{'sensor':'fz-defrosted','for':'6h'}");
            reads(host, "fz-defrosted", 15);
        }
        awaitKinds(host, "alarm.reminder");
        if (recording.since("0.5.0")) {
            awaitKinds(host, "alarm.lasting");
        }
        if (recording.since("0.9.0")) {
            awaitKinds(host, "alarm.held");
        }
        host.await("/alarms/history", "'kind':'host'");
        if (recording.since("0.11.0")) {
            awaitKinds(host, "alarm.outage");
        }
    }

    void expect(StoredHost host) throws IOException {
        recording.expect(host, Match.EXACTLY, Question.of("/alarms", ".rules", "number rule quantity low high for_seconds by added"));
        recording.expectSome(host, Question.of("/alarms", ".alarms", "alarm kind sensor host rule since state acknowledgement"),
                "limit . fz-(open|acked)|lab2");
        recording.expectSome(host, Question.of("/alarms", ".channels", "name kind"), "lamp");
        recording.expect(host, Match.EXACTLY, Question.of("/alarms", ".retired", ""));
        recording.expect(host, Match.AT_LEAST, Question.of("/alarms/history", ".alarms",
                "alarm kind sensor since raised state until worst acknowledgements text ending"));
        if (recording.since("0.4.0")) {
            recording.expect(host, Match.EXACTLY, Question.of("/summary", ".schedules", "schedule by"));
            recording.expect(host, Match.EXACTLY, Question.of("/summary", ".checked", "by at"));
        }
        if (recording.since("0.8.0")) {
            recording.expect(host, Match.EXACTLY, Question.of("/people", ".people", "name after_seconds"));
        }
        if (recording.since("0.9.0")) {
            recording.expect(host, Match.EXACTLY, Question.of("/drill", ".", "schedule"));
        }
    }

    private static void reads(StoredHost host, String sensor, int celsius) {
        host.send(sensor, "{'temperature':" + celsius + "}");
    }

    private static void awaitKinds(StoredHost host, String... kinds) {
        for (String kind : kinds) {
            Await.until("the logbook has " + kind, () -> host.get("/logbook?kind=" + kind).contains(kind));
        }
    }

    private void awaitSiren(String sensor, String state) {
        Await.until(sensor + " is " + state, () -> siren.requests().stream().map(StandIn.Got::body)
                .anyMatch(body -> body.contains(sensor) && body.contains('"' + state + '"')));
    }

    @Override
    public void close() {
        ntfy.close();
        siren.close();
        pushover.close();
        broken.close();
    }
}
