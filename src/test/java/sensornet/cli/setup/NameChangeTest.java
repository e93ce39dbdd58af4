package sensornet.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.cli.common.Opt;
import sensornet.cli.common.UsageException;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.RenameMark;

/** A new name for the host lab3, up to the files. No other host answers here; {@code CloneIT} has real peers. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs sysfs and file modes")
@Tag("long")
class NameChangeTest {
    @TempDir
    Path dir;

    private String setup(String... options) throws UsageException, IOException {
        Stream<String> unattended = Stream.of("--yes", "--no-start");
        return SetupCommandTest.run(dir, "etc", "", Stream.concat(unattended, Stream.of(options)).toArray(String[]::new));
    }

    private void originalWith(String... options) throws UsageException, IOException {
        Stream<String> host = Stream.of("--peer-id=lab3", "--bind=127.0.0.1", "--data-dir=" + dir.resolve("data"));
        setup(Stream.concat(host, Stream.of(options)).toArray(String[]::new));
        Files.writeString(Files.createDirectories(dir.resolve("data/lab3")).resolve("journal"), "");
    }

    private List<String> saved(Opt opt) throws IOException {
        return new HostOptions(dir.resolve("etc")).all(opt);
    }

    @Test
    void copyGetsItsOwnIdsExceptForSharedBluetoothAndListeningSources() throws Exception {
        originalWith("--sensor=exec:left", "--sensor=iio", "--sensor=freezer=exec:right", "--sensor=bus=exec:poll", "--sensor=bluetooth",
                "--sensor=listen:8086", "--sensor=hwmon:28-00000000000a", "--sensor-option=bus:shared=true",
                "--sensor-option=lab3-6:shared=false", "--sensor-option=freezer:time-limit=5s");
        Files.writeString(dir.resolve("data/lab3/lab4-freezer.csv"), "");
        String said = setup("--peer-id=lab4", "--copy");

        assertThat(saved(Opt.SENSOR)).containsExactly("lab4=exec:left", "lab4-2=iio", "lab4-freezer-2=exec:right", "bus=exec:poll",
                "lab3-5=bluetooth", "lab3-6=listen:8086");
        assertThat(saved(Opt.SENSOR_OPTION)).contains("bus:shared=true", "lab4-freezer-2:time-limit=5s");
        assertThat(said).contains("no rule yet: lab4, lab4-2, lab4-freezer-2.", "28-00000000000a is not connected here");
        assertThat(dir.resolve("data").toFile().list()).containsExactly("lab3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            mosquitto_sub -c -i mqtt-lab3 -t 'a/#'           ~ mosquitto_sub -c -i mqtt-lab4 -t 'a/#'
            mosquitto_sub -P 'a|b' --id "pi 1" -t a          ~ mosquitto_sub -P 'a|b' --id "lab4-pi 1" -t a
            /usr/bin/mosquitto_sub -i $(hostname) -h lab3    ~ /usr/bin/mosquitto_sub -i lab4-$(hostname) -h lab3
            mosquitto_sub -t a | grep -i temp                ~ mosquitto_sub -t a | grep -i temp
            """)
    void copyOfASharedSourceGetsItsOwnMqttClientId(String command, String expected) throws Exception {
        originalWith("--sensor=mqtt=follow:" + command, "--sensor-option=mqtt:shared=true");
        setup("--peer-id=lab4", "--copy");
        assertThat(saved(Opt.SENSOR)).containsExactly("mqtt=follow:" + expected);
    }

    @Test
    void stoppedHostKeepsItsIdsAndItsDataWithoutATerminal() throws Exception {
        originalWith("--sensor=follow:mosquitto_sub -c -i mqtt-lab3 -t a");
        assertThat(setup("--peer-id=lab4")).contains("A copy needs --copy").doesNotContain("stay behind");
        assertThat(saved(Opt.SENSOR)).containsExactly("lab3=follow:mosquitto_sub -c -i mqtt-lab3 -t a");
        assertThat(dir.resolve("data/lab4/journal")).exists();
    }

    @Test
    void hostThatIsRenamedTwiceBeforeItsRestartFindsItsData() throws Exception {
        originalWith("--sensor=mock");
        try (DataDirectory _ = DataDirectory.lock(dir.resolve("data/lab3"))) {
            setup("--peer-id=typo");
            setup("--peer-id=lab4");
        }
        RenameMark mark = new RenameMark(dir.resolve("data/lab4"));
        mark.moveData();
        assertThat(dir.resolve("data/lab4/journal")).exists();
        assertThat(mark.formerIds()).containsExactly("typo", "lab3");
        assertThat(saved(Opt.SENSOR)).containsExactly("lab3=mock");
    }

    @Test
    void renameOntoAnExistingDirectoryNeedsConfirmation() throws Exception {
        originalWith("--sensor=mock");
        Files.writeString(Files.createDirectories(dir.resolve("data/lab4")).resolve("journal"), "");
        assertThatThrownBy(() -> setup("--peer-id=lab4")).hasMessageContaining("stay behind");
        assertThat(dir.resolve("data").toFile().list()).containsExactlyInAnyOrder("lab3", "lab4");
    }

    @Test
    void copyWithoutANewNameIsRefused() throws Exception {
        originalWith("--sensor=mock");
        assertThatThrownBy(() -> setup("--copy")).hasMessage("--copy needs a name other than lab3: add --peer-id NEW-NAME");
    }
}
