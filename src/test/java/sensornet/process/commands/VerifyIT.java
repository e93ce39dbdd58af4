package sensornet.process.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.Streams;
import sensornet.process.WrittenRows;

/** {@code verify} on the directories of real peers. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class VerifyIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void runningPeersAreIdenticalTheHashIsThatOfTheShellAndOneChangedDigitIsShown() throws IOException, InterruptedException {
        List<PeerProcess> three = peers.startAll("a", "b", "c");
        Peers.awaitOneGroup(three);
        Streams streams = new Streams(three, 500);
        Streams.awaitMoreRows(three, 500);
        String[] dirs = three.stream().map(p -> p.dataDir().resolve(p.id()).toString()).toArray(String[]::new);
        Jar.Ended running = verify("table", dirs);
        assertEquals(0, running.code(), running.out() + running.err());
        assertTrue(running.out().contains("identical up to sequence "), running.out());
        Peers.awaitSameRows(streams.stop(three), three);
        three.forEach(PeerProcess::terminate);
        three.forEach(PeerProcess::exitCode);

        String hash = hashByShell(dirs[0], Integer.MAX_VALUE);
        assertEquals(0, verify("json", dirs).code());
        assertTrue(verify("json", dirs).out().contains("\"sha256\":\"" + hash + "\""));

        Path file = three.get(1).dataDir().resolve("b").resolve(Streams.sensor(three.get(0)) + ".csv");
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^(\\d+,[^,]+,[^,]+,)", "$1" + "9"));
        Jar.Ended single = verify("table", dirs[1]);
        assertEquals(0, single.code(), single.out());
        assertTrue(single.out().contains("the logbook and the journal\nnot checked: the values in the CSV files"), single.out());
        Jar.Ended changed = verify("table", dirs);
        assertEquals(1, changed.code(), changed.out());
        assertTrue(changed.out().contains("different from sequence "), changed.out());
        assertEquals(2, verify("table", dirs[0], dirs[0] + "-none").code());
        Jar.Ended all = verify("table", three.get(0).dataDir().toString());
        assertEquals(changed.out(), all.out(), "the parent stands for all directories in it");
    }

    /** One of the three is killed just then, and comes back. */
    @Test
    void aQuantityThatComesLaterGetsAColumnAndChangesNoHashBeforeIt() throws IOException, InterruptedException {
        List<PeerProcess> three = new ArrayList<>();
        for (String id : List.of("a", "b", "c")) {
            three.add(peers.start(id, "--keep-data"));
        }
        Peers.awaitOneGroup(three);
        three.get(0).feed(Readings.lines("garden", 1, 300));
        Peers.awaitSameRows(300, three);
        String[] dirs = three.stream().map(p -> p.dataDir().resolve(p.id()).toString()).toArray(String[]::new);
        String before = hashByShell(dirs[0], 300);
        assertTrue(verify("json", dirs).out().contains("\"sha256\":\"" + before + "\""));

        three.get(0).feed(Readings.lines("garden", 301, 400).stream().map(line -> line + "|co2_ppm=612").toList());
        three.get(1).kill9();
        three.get(0).feed(Readings.lines("garden", 401, 500).stream().map(line -> line + "|battery_v=2.90|co2_ppm=613").toList());
        three.set(1, peers.start("b", "--keep-data"));
        WrittenRows csv = Peers.awaitSameRows(500, three);
        List<String> lines = new String(csv.bySensor().get("garden"), StandardCharsets.UTF_8).lines().toList();
        assertEquals(WrittenRows.HEADER + ",co2_ppm,battery_v", lines.get(0));
        assertTrue(lines.get(300).endsWith(",40.0,,,") && lines.get(400).endsWith(",40.0,,612,")
                && lines.get(500).endsWith(",40.0,,613,2.90"), lines.get(300) + " " + lines.get(400) + " " + lines.get(500));

        assertTrue(verify("json", dirs).out().contains("\"sha256\":\"" + hashByShell(dirs[1], 500) + "\""));
        assertEquals(before, hashByShell(dirs[1], 300));
        Jar.Ended part = Jar.run("verify", "--format", "json", "--up-to", "300", dirs[1]);
        assertTrue(part.out().contains("\"sha256\":\"" + before + "\""), part.out());
    }

    /** As the docs say it. */
    private static String hashByShell(String dir, int upTo) throws IOException, InterruptedException {
        return shell("tail -qn +2 " + dir + "/*.csv | sed 's/,*$//' | sort -t, -nk1 | awk -F, '$1 <= " + upTo
                + "' | sha256sum").split(" ")[0];
    }

    private static Jar.Ended verify(String format, String... dirs) {
        String[] args = new String[dirs.length + 3];
        args[0] = "verify";
        args[1] = "--format";
        args[2] = format;
        System.arraycopy(dirs, 0, args, 3, dirs.length);
        return Jar.run(args);
    }

    private static String shell(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor());
        return out;
    }
}
