package sensornet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.internal.setup.JoinLine;
import sensornet.sensor.SensorSpec;
import sensornet.tls.GroupKey;
import sensornet.tls.SecretFiles;

/** Everything up to the files. No peer is started here; {@code WalkIT} does that. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs sysfs and file modes")
class SetupCommandTest {
    private static final String NTFY = "ntfy://127.0.0.1:1/lab";

    @TempDir
    Path dir;

    private String setup(String host, String input, String... options) throws UsageException, IOException {
        List<String> args = new ArrayList<>(List.of("--no-start", "--config-dir", dir.resolve(host).toString()));
        args.addAll(List.of(options));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        SetupCommand command = new SetupCommand(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), dir.resolve("sys"),
                (name, words, stdout, stderr) -> Assertions.fail("--no-start has run " + name));
        assertEquals(0, Subcommands.execute(command, args, print, print));
        return out.toString(StandardCharsets.UTF_8);
    }

    private HostOptions options(String host) throws IOException {
        return new HostOptions(dir.resolve(host));
    }

    private String read(String file) throws IOException {
        return Files.readString(dir.resolve(file));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.writeString(dir.resolve(file), text);
    }

    private void attach(int number, String chip, String address, int milli) throws IOException {
        String hwmon = "sys/class/hwmon/hwmon" + number;
        write(hwmon + "/name", chip);
        write(hwmon + "/temp1_input", Integer.toString(milli));
        Files.createSymbolicLink(dir.resolve(hwmon + "/device"), Files.createDirectories(dir.resolve("sys/devices/" + address)));
    }

    @Test
    void itOffersWhatItFindsAndAsksAgainAfterEachWrongAnswer() throws Exception {
        attach(0, "cpu_thermal", "zone0", 51_000);
        attach(1, "w1_slave_temp", "28-0000075d1a2b", -19_500);
        String out = setup("a", String.join("\n", "lab 1", "lab1", "99", "eht0", "127.0.0.1", "7", "hwmno", "", "Free*", "Freezer 1",
                "warm", "above -15", "long", "", "maybe", "no", "nonsense", "http://127.0.0.1:1", "", "", "", "25:00", "7:30 UTC", ""));
        for (String expected : List.of("(-19.5", "or none [2]", "peer name lab1 'Freezer 1'", "peer alarm add 'lab1 above -15 for 20m'",
                "peer summary add 'daily 07:30 UTC'", "█")) {
            assertTrue(out.contains(expected), expected + " in " + out);
        }
        assertEquals(List.of("hwmon:28-0000075d1a2b"), options("a").all(Opt.SENSOR));
        assertTrue(options("a").get(Opt.NOTIFY, "").matches("ntfy://127.0.0.1:1/sensornet-\\w{20}\\?priority=5&reply=yes&dark=45m"), out);
        assertFalse(setup("a", "4\nno\nhttp://127.0.0.1:1\n\n\n").contains("45 minutes"), "dark= is offered on one topic only");
        assertTrue(options("a").all(Opt.NOTIFY).get(1).endsWith("?priority=5&reply=yes"));
        assertFalse(SecretFiles.isOpenToOthers(dir.resolve("a/group.key")) || SecretFiles.isOpenToOthers(dir.resolve("a/peer.env")));
    }

    @Test
    void neitherEnterNorYesAgreesToAnOutsideServiceAndEachGroupIsItsOwn() throws Exception {
        setup("a", "\n".repeat(20));
        setup("b", "", "--yes");
        assertFalse(options("a").has(Opt.NOTIFY) || options("b").has(Opt.NOTIFY));
        assertNotEquals(read("a/group.key"), read("b/group.key"));
        assertNotEquals(options("a").all(Opt.GROUP), options("b").all(Opt.GROUP));
    }

    @Test
    void aFurtherHostGetsKeyGroupAndChannelsButNoCommandSensorOrName() throws Exception {
        String first = setup("a", "", "--yes", "--sensor", "mock", "--notify", NTFY, "--notify", "run:siren", "--keep-for", "400d");
        setup("b", first, "--yes", "--join");
        assertEquals(read("a/group.key"), read("b/group.key"));
        assertEquals(options("a").check().settings(), options("b").check().settings());
        assertEquals(List.of(NTFY + "?priority=5"), options("b").all(Opt.NOTIFY));
        assertEquals(List.of("none"), options("b").all(Opt.SENSOR));
        assertNotEquals(options("a").peerId(), options("b").peerId());

        String line = first.substring(first.indexOf(JoinLine.PREFIX)).strip();
        setup("wrapped", line.replaceAll(".{60}", "$0\r\n> "), "--yes", "--join");
        assertEquals(read("a/group.key"), read("wrapped/group.key"));
        assertThrows(UsageException.class, () -> setup("c", line.substring(0, line.length() - 1), "--yes", "--join"));
        assertFalse(Files.exists(dir.resolve("c")));
    }

    @Test
    void anotherGroupsKeyIsReplacedOnlyAfterAQuestionAndIsKept() throws Exception {
        String line = setup("a", "", "--yes").lines().filter(each -> each.startsWith(JoinLine.PREFIX)).findFirst().orElseThrow();
        setup("b", "", "--yes", "--peer-id", "b");
        GroupKey old = options("b").keys().get(0);
        assertThrows(UsageException.class, () -> setup("b", line, "--yes", "--join"));
        setup("b", line + "\nyes\n", "--join");
        assertEquals(read("a/group.key"), read("b/group.key"));
        assertEquals(old.line(), read("b/group.key." + old.fingerprint()).strip());
    }

    @Test
    void aSecondRunChangesOneThing() throws Exception {
        write("a/peer.env", Files.readString(Path.of("src/deb/peer.env")).replace("/etc/sensornet", dir.resolve("a").toString()));
        setup("a", "", "--yes", "--sensor", "mock", "--notify", NTFY);
        String own = read("a/peer.env") + "# Kühlraum\nJAVA_OPTS = \"-Xmx1g\"";
        write("a/peer.env", own);
        String key = read("a/group.key");
        setup("a", "", "--yes", "--sensor", "mock", "--notify", NTFY);
        assertEquals(own, read("a/peer.env"));
        setup("a", "", "--notify", NTFY + "?priority=3", "--notify", "anna=" + NTFY + "2");
        assertEquals(own.replace(NTFY, NTFY + "?priority=3,anna=" + NTFY + "2"), read("a/peer.env"));
        String awkward = "door=exec:echo \"$X\" | cut -d, -f'2'";
        setup("a", "", "--sensor", awkward);
        assertEquals(List.of("mock", awkward), options("a").all(Opt.SENSOR));
        assertEquals(key, read("a/group.key"));
    }

    @Test
    void noProbeTakesTheIdOfAnother() throws Exception {
        attach(0, "w1_slave_temp", "28-00000000000a", 4_000);
        setup("a", "", "--yes", "--peer-id", "a", "--data-dir", dir.toString());
        attach(1, "w1_slave_temp", "28-00000000000b", 5_000);
        assertFalse(setup("a", "1\n\n\n\n").contains("28-00000000000a"), "it is in use");
        write("a/journal", "");
        setup("a", "", "--peer-id", "b");
        assertEquals(List.of("a", "a-2"), options("a").sensors().stream().map(SensorSpec::id).toList());
        setup("a", "", "--peer-id", "a");
        setup("a", "7\n1\n");
        write("a/a-3.csv", "");
        setup("a", "", "--sensor", "mock");
        assertEquals(List.of("a-2=hwmon:28-00000000000b", "a-4=mock"), options("a").all(Opt.SENSOR));
    }

    @Test
    void afterARestoreTheSameProbesGetTheirIdsAndANewOneGetsNone() throws Exception {
        write("data/a/a.csv", "");
        write("data/a/a-2.csv", "");
        write("data/a/a-3.csv", "");
        write("data/a/sensor-ids", "a\ta\thwmon\tw1_slave_temp\t28-00000000000a\ttemp1\n"
                + "a-2\ta-2\thwmon\tw1_slave_temp\t28-00000000000b\ttemp1\n");
        attach(0, "w1_slave_temp", "28-00000000000b", 5_000);
        attach(1, "w1_slave_temp", "28-00000000000c", 6_000);
        attach(2, "w1_slave_temp", "28-00000000000a", 4_000);
        setup("a", "", "--yes", "--peer-id", "a", "--data-dir", dir.resolve("data").toString());
        assertEquals(List.of("a-2=hwmon:28-00000000000b", "a-4=hwmon:28-00000000000c", "a=hwmon:28-00000000000a"),
                options("a").all(Opt.SENSOR));
    }

    @Test
    void aHostThatWasSetUpByHandStaysInItsGroup() throws Exception {
        String env = "PEER_BIND=127.0.0.1\nPEER_DATA_DIR=" + dir.resolve("data") + "\n";
        write("data/attic/journal", "");
        write("a/peer.env", env);
        assertTrue(setup("a", "\n").contains("attic is set up, in the group sensors."));
        assertEquals(env, read("a/peer.env"));
        write("a/peer.env", env + "PEER_KEY_FILE=" + dir.resolve("a/group.key"));
        assertTrue(assertThrows(IOException.class, () -> setup("a", "", "--yes")).getMessage().contains("is missing"));
        assertFalse(Files.exists(dir.resolve("a/group.key")));
    }

    @Test
    void aWrongOptionOrAnEndedInputWritesNothing() {
        for (String option : List.of("--port=x", "--sensor=hwmno", "--bind=eht0", "--group=a\nPEER_PORT=1", "--notify=mailto://u:secret@",
                "--peer-id=../x", "--sensor-option=x")) {
            assertFalse(assertThrows(UsageException.class, () -> setup("a", "", "--yes", option)).getMessage().contains("secret"));
        }
        assertThrows(IOException.class, () -> setup("a", "lab1\n"));
        assertFalse(Files.exists(dir.resolve("a")));
    }
}
