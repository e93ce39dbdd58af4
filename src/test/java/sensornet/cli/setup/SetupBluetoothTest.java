package sensornet.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.cli.common.Opt;
import sensornet.sensor.program.BluetoothRadio;
import sensornet.tls.GroupKey;

/** The questions are asked only on a terminal, so {@code BluetoothIT} answers those. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "as SetupCommandTest")
class SetupBluetoothTest {
    private static final String LISTED = "bluetooth:A4:C1:38:00:00:01,A4:C1:38:00:00:02";

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @TempDir
    Path dir;

    /** @param python {@code true} stands for one that has all that it needs */
    private SetupBluetooth onHost(HostOptions options, String python) {
        Prompter piped = new Prompter(InputStream.nullInputStream(), new PrintStream(said, true, StandardCharsets.UTF_8), true);
        return new SetupBluetooth(options, piped, new BluetoothRadio(dir.resolve("sys"), python));
    }

    private List<String> sensorsAfterJoin(String source, String python) throws IOException {
        HostOptions options = new HostOptions(dir.resolve("b"));
        options.set(Opt.SENSOR, "mock");
        onHost(options, python).configure(new JoinLine("a", List.of(GroupKey.random()), Map.of(SetupBluetooth.JOIN_VARIABLE, source)));
        return options.all(Opt.SENSOR);
    }

    @Test
    @Tag("long")
    void addressListReplacesTheBluetoothSourceAndIsAddedToTheJoinLine() throws Exception {
        Files.createDirectories(dir.resolve("sys/class/net/lab0"));
        String first = SetupCommandTest.run(dir, "a", "", "--no-start", "--yes", "--bind=lab0", "--sensor=bluetooth");
        assertTrue(first.contains("Warning: this host cannot hear Bluetooth thermometers: there is no Bluetooth adapter"), first);
        String second = SetupCommandTest.run(dir, "a", "", "--no-start", "--yes", "--sensor=" + LISTED);
        assertEquals(List.of(LISTED), new HostOptions(dir.resolve("a")).all(Opt.SENSOR));
        assertEquals(LISTED, JoinLine.parse(second).options().get(SetupBluetooth.JOIN_VARIABLE));
    }

    @Test
    void addressListFromAJoinLineReplacesTheBluetoothSourceAndKeepsItsId() throws IOException {
        HostOptions options = new HostOptions(dir.resolve("b"));
        options.set(Opt.SENSOR, "radio=bluetooth");
        onHost(options, "true").configure(new JoinLine("a", List.of(GroupKey.random()), Map.of(SetupBluetooth.JOIN_VARIABLE, LISTED)));
        assertEquals(List.of("radio=" + LISTED), options.all(Opt.SENSOR));
    }

    @Test
    void setupPrintsNoWarningIfABluetoothSourceHasNoReadingsYet() throws IOException {
        HostOptions options = new HostOptions(dir.resolve("a"));
        options.set(Opt.DATA_DIR, dir.resolve("data").toString());
        options.set(Opt.SENSOR, "bluetooth");
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        FirstValues values = new FirstValues(options, new ServicePeer(options, options.check(), null, out));
        values.show(Duration.ZERO, new Prompter(InputStream.nullInputStream(), out, false));
        assertEquals("", said.toString(StandardCharsets.UTF_8));
    }

    @Test
    void joinAddsTheBluetoothSourceOnlyOnAHostWithWorkingBluetooth() throws IOException {
        assertEquals(List.of("mock"), sensorsAfterJoin(LISTED, "true"));
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("join again:\n  there is no Bluetooth adapter");
        Path rfkill = Files.createDirectories(dir.resolve("sys/class/bluetooth/hci0/rfkill0"));
        Files.writeString(rfkill.resolve("state"), "0");
        assertEquals(List.of("mock"), sensorsAfterJoin(LISTED, "true"));
        assertFalse(Files.exists(rfkill.resolve("soft")), "nobody was asked");
        Files.writeString(rfkill.resolve("state"), "1");
        assertEquals(List.of("mock"), sensorsAfterJoin(LISTED, "false"));
        assertEquals(List.of("mock"), sensorsAfterJoin("exec:true", "true"));
        assertEquals(List.of("mock", LISTED), sensorsAfterJoin(LISTED, "true"));
    }

    @Test
    void bluetoothPromptIsSkippedWhenInputIsPiped() throws IOException {
        Files.createDirectories(dir.resolve("sys/class/bluetooth/hci0"));
        assertFalse(onHost(new HostOptions(dir.resolve("a")), "true").offer());
        assertEquals("", said.toString(StandardCharsets.UTF_8));
    }
}
