package sensornet.process.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.chaos.WallClock;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.Commands;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The alarms, snoozes and settings that {@link LabScenario} has left still take effect after an upgrade. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "sets a peer's clock with LD_PRELOAD")
class StoredAlarmsIT {
    private static final int HOSTS_AT_ONCE = 5;
    private static Path clockLibrary;

    @RegisterExtension
    final Peers peers = new Peers();

    @BeforeAll
    static void compileClockLibrary() throws IOException {
        Commands.assumeWorks("cc", "--version");
        clockLibrary = WallClock.library(Files.createDirectories(Path.of("target", "stored-clock").toAbsolutePath()));
    }

    /** Each host spends about ten seconds waiting for its timers, so several releases are opened side by side. */
    @Test
    void alarmsAndSettingsStillApplyShortlyAfterTheUpgrade() throws IOException {
        List<StoredDirectory> labs = StoredDirectory.of(Scenario.LAB).filter(stored -> stored.release().isAtLeast("0.3.0")).toList();
        List<Executable> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(HOSTS_AT_ONCE)) {
            for (StoredDirectory stored : labs) {
                Site site = Site.separate(peers, stored.release().version());
                Future<?> result = threads.submit(() -> assertAll(stored.toString(), () -> assertLabStillApplies(stored, site)));
                results.add(result::get);
            }
        }
        assertAll(results);
    }

    private static void assertLabStillApplies(StoredDirectory stored, Site site) throws IOException {
        try (StandIn siren = new StandIn()) {
            stored.unpack(site);
            PeerProcess.Launch launch = shortlyAfter(LabScenario.NEXT_DAY, site);
            StoredHost host = stored.start(site, launch, "--notify", "siren=http://" + siren.address() + "/");
            assertSnoozesContinue(stored.release(), host);
            assertOpenAlarmEndsWithItsOwnId(host, siren);
            assertThat(Question.of("/alarms", ".alarms", "sensor kind state").ask(host)).contains("fz-acked | limit | acknowledged");
            assertThat(siren.requests()).extracting(StandIn.Got::body).noneMatch(body -> body.matches(".*\"raised\".*\"fz-.*"));
            if (stored.release().isAtLeast("0.4.0")) {
                assertEquals(List.of("attic temperature_c=29.5"), InputRows.of(host, "{'sensor':'attic','temperature':30}"));
            }
            if (stored.release().isAtLeast("0.6.0")) {
                assertProbesAreStillAPair(host);
            }
            if (stored.release().isAtLeast("0.5.0")) {
                assertRetirementCanBeUndone(host);
            }
            host.process().destroy();
        }
    }

    static Stream<StoredDirectory> pausedChannels() {
        return StoredDirectory.of(Scenario.PAUSED);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pausedChannels")
    void storedDeliveryProblemIsExplainedInAFinding(StoredDirectory stored) throws IOException {
        Site site = Site.of(peers);
        stored.unpack(site);
        // The host soon reports that it was off. If that message were refused, its finding would replace the stored one.
        Closeable server = FixedNtfy.acceptingAll();
        try (server) {
            StoredHost host = stored.start(site, shortlyAfter(Recording.START, site));
            host.await("/findings", "dark=: HTTP 429");
            assertThat(Question.of("/findings", ".findings", "kind text").ask(host))
                    .contains("channel_failing | you may not be notified of a power failure");
        }
    }

    /** Snoozes and pauses last only hours, so the peer gets the clock of the day on which the directory was written. */
    private static PeerProcess.Launch shortlyAfter(Instant recorded, Site site) throws IOException {
        WallClock clock = new WallClock(site.data().resolve("clock"), clockLibrary);
        clock.set(Duration.between(Instant.now(), recorded.plus(Duration.ofMinutes(10))).toSeconds());
        Stream<String> variables = clock.environment().entrySet().stream().map(Object::toString);
        return PeerProcess.Launch.by(Stream.concat(Stream.of("env"), variables).toArray(String[]::new));
    }

    private static void assertSnoozesContinue(Release release, StoredHost host) throws IOException {
        host.await("/alarms", "'snoozes':\\[\\{");
        List<String> snoozes = Question.of("/alarms", ".snoozes", "sensor until_recovered sensor_only").ask(host);
        assertThat(snoozes).contains("fz-snoozed | false | false");
        if (release.isAtLeast("0.9.0")) {
            assertThat(snoozes).contains("fz-defrosted | true | true");
        }
    }

    private static void assertOpenAlarmEndsWithItsOwnId(StoredHost host, StandIn siren) throws IOException {
        String id = Question.of("/alarms", ".alarms", "sensor kind alarm").ask(host).stream()
                .filter(line -> line.startsWith("fz-open | limit")).findFirst().orElseThrow().replaceAll(".* ", "");
        host.send("fz-acked", "{'temperature':-12}");
        // This value is within the limit, but does not end the alarm. Releases up to 0.9.0 stored the sentence without its past tense.
        host.send("fz-open", "{'temperature':-16}");
        host.await("/alarms", "fz-open was at -12 °C, above -15 °C [^']*; now it is at -16 °C");
        host.send("fz-open", "{'temperature':-20}");
        Await.until("the siren gets the all-clear",
                () -> siren.requests().stream().map(StandIn.Got::body).anyMatch(body -> body.contains(id) && body.contains("\"cleared\"")));
    }

    /** A probe that is not in a pair would count as replaced by the one that still reports. */
    private static void assertProbesAreStillAPair(StoredHost host) {
        host.send("pair-a", "{'temperature':5}");
        host.await("/sensors?match=Vaccines", "'temperature_c':5");
        assertThat(host.get("/sensors?match=Vaccines")).contains("\"id\":\"pair-a\"", "\"id\":\"pair-b\"");
    }

    private static void assertRetirementCanBeUndone(StoredHost host) throws IOException {
        assertThat(Question.of("/catalog", ".hidden", "pattern retired").ask(host)).contains("fz-retired | true", "spare | false");
        host.post("/retire/sensor", "{'sensor':'fz-retired','undo':true}");
        assertThat(Question.of("/alarms", ".rules", "rule").ask(host)).contains("fz-retired below -30");
    }
}
