package sensornet.process.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.FreePorts;
import sensornet.monitor.alarm.AlarmLock;
import sensornet.monitor.notify.NtfyServer;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.Jar;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** A debugger stops the alarm thread of a real peer in the middle of a step. */
class HungAlarmThreadIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int debugPort;
    private PeerProcess host;

    @Test
    void hungAlarmThreadGives503OnAlarmRoutesWhileOtherRoutesStillRespond() throws Exception {
        start();
        VirtualMachine debugger = hang();
        List<CompletableFuture<Integer>> flood = Stream.generate(() -> status("/metrics")).limit(30).toList();
        assertEquals(200, status("/healthz").join());
        flood.forEach(request -> assertEquals(503, request.join()));
        assertEquals(503, status("/alarms").join());
        Stream.of("/status", "/readyz", "/sensors", "/findings").forEach(path -> assertEquals(200, status(path).join(), path));
        Jar.Ended snooze = peers.ask(host, "alarm", "snooze", "freezer", "1h");
        assertTrue(snooze.out().contains("use another host"), snooze.toString());
        Jar.Ended doctor = Jar.run("doctor", "--peer-id", "a", "--data-dir", peers.dir().resolve("data").toString(),
                "--config-dir", peers.dir().toString(), "--broadcast-port", "" + peers.broadcastPort());
        assertTrue(doctor.out().contains("cannot determine which alarms are open"), doctor.toString());

        debugger.dispose();
        Await.until("the host answers again", () -> status("/alarms").join() == 200);
        assertThat(PeerHttp.get(host, "/alarms")).contains("\"snoozes\":[]");
    }

    @Test
    void renameSucceedsWhileAlarmThreadHangsAndAPhoneAcknowledgementAppliesAfterwards() throws Exception {
        try (NtfyServer ntfy = new NtfyServer(peers.dir(), "visitor-request-limit-burst: 100000")) {
            start("--notify", "anna=ntfy://" + ntfy.address() + "/lab?reply=yes");
            Await.until("the alarm is sent", () -> !ntfy.titled("Alarm: freezer").isEmpty());
            VirtualMachine debugger = hang();
            ntfy.tap(ntfy.titled("Alarm: freezer").get(0), "Acknowledge");
            assertRenames("Early");
            host.awaitLogged("[self-check] Host a");
            assertRenames("Late");
            debugger.dispose();
            Await.until("the tap counts", () -> !ntfy.titled("Acknowledged").isEmpty());
        }
    }

    @Test
    void dashboardMarksItsValuesAsOldAndSwitchesToAWorkingHost() throws Exception {
        try (Browser browser = new Browser(1100, 650)) {
            start();
            browser.open("http://" + host.httpAddress() + "/");
            browser.awaitText("#peer", "^a$");
            VirtualMachine debugger = hang();
            browser.awaitText(".offline #health", "out of date.*alarm engine does not respond");
            browser.screenshot(Path.of("target", "screenshots", "stalled-host.png"));
            peers.startPlain("b", List.of("--sensor", "none"));
            browser.awaitText("body:not(.offline) #peer", "^b$");
            browser.screenshot(Path.of("target", "screenshots", "stalled-host-left.png"));
            debugger.dispose();
        }
    }

    @Test
    void commandPrefersAnotherHostToTheStalledLocalPeer() throws Exception {
        start();
        PeerProcess other = peers.startPlain("b", List.of("--sensor", "none"));
        Peers.awaitOneGroup(List.of(host, other));
        Await.until("both are ready",
                () -> Stream.of(host, other).allMatch(one -> PeerHttp.get(one, "/readyz?commands").startsWith("200")));
        VirtualMachine debugger = hang();
        assertEquals("503 it is stalled\n", PeerHttp.get(host, "/readyz?commands"));

        Path report = peers.dir().resolve("report.html");
        peers.execute(List.of("report", "--from", Instant.now().minusSeconds(600).toString(), "--output", report.toString()));
        assertTrue(Files.readString(report).contains("by host b "), "the report comes from the other host");
        debugger.dispose();
    }

    @Test
    void pauseOfTheWholeProcessDoesNotCountAsAHungAlarmThread() throws Exception {
        start();
        VirtualMachine debugger = hang();
        host.pause();
        Thread.sleep(AlarmLock.MAX_WAIT_MS);
        host.resume();
        CompletableFuture<Integer> request = status("/alarms");
        assertThrows(TimeoutException.class, () -> request.get(3, TimeUnit.SECONDS));
        debugger.dispose();
        assertEquals(200, request.join());
    }

    private void assertRenames(String name) {
        Jar.Ended rename = peers.ask(host, "name", "freezer", name);
        assertEquals(0, rename.code(), rename.toString());
        assertTrue(rename.out().contains("was not checked"), rename.out());
    }

    private void start(String... additional) throws IOException {
        debugPort = FreePorts.next();
        String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:" + debugPort;
        List<String> options = new ArrayList<>(List.of("--sensor", "stdin", "--broadcast-port", "" + peers.broadcastPort()));
        options.addAll(List.of(additional));
        host = peers.startAt(peers.dir().resolve("data"), "a", PeerProcess.Launch.of(agent, "-jar", PeerProcess.JAR.toString()), options);
        host.feed(List.of("{\"sensor\":\"freezer\",\"temperature\":-5}"));
        Peers.awaitSameRows(1, List.of(host));
        assertEquals(0, peers.ask(host, "alarm", "add", "freezer above -15").code());
    }

    private VirtualMachine hang() throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().endsWith("SocketAttach")).findFirst().orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue("" + debugPort);
        VirtualMachine debugger = connector.attach(arguments);
        BreakpointRequest breakpoint = debugger.eventRequestManager().createBreakpointRequest(
                debugger.classesByName("sensornet.monitor.alarm.AlarmWatcher").get(0).methodsByName("step").get(0).location());
        breakpoint.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        breakpoint.enable();
        ThreadReference alarm = debugger.allThreads().stream().filter(each -> each.name().equals("alarm")).findFirst().orElseThrow();
        Await.until("the alarm thread hangs", alarm::isSuspended);
        return debugger;
    }

    private CompletableFuture<Integer> status(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + host.httpAddress() + path)).timeout(Await.PATIENCE).build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.discarding()).thenApply(HttpResponse::statusCode);
    }
}
