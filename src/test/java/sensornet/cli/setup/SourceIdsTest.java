package sensornet.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sensornet.cli.common.Opt;

@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs file modes")
class SourceIdsTest {
    private static final String TWO = " --sensor exec:right --sensor exec:left";

    @TempDir
    Path dir;

    private String setup(String card, String input, String options) throws Exception {
        return SetupCommandTest.run(dir, card, input,
                ("--no-start --bind 127.0.0.1 --data-dir " + dir.resolve(card + "-data") + " " + options).split(" "));
    }

    private List<String> sensors(String card) throws Exception {
        return new HostOptions(dir.resolve(card)).all(Opt.SENSOR);
    }

    /** Of a group that has recorded two sensors of lab2, and one of lab3. Setup never numbers a sensor 1. */
    private String joinLine() throws Exception {
        Path record = Files.createDirectories(dir.resolve("a-data/lab1"));
        for (String id : List.of("lab2", "lab2-2", "lab3", "lab3-1")) {
            Files.createFile(record.resolve(id + ".csv"));
        }
        return JoinLine.parse(setup("a", "", "--yes --peer-id lab1 --sensor none")).text() + "\n";
    }

    @Test
    void changingThePeerIdRenamesGeneratedSensorIdsIfNothingIsRecordedYet() throws Exception {
        setup("a", "", "--yes --peer-id lab1 --sensor exec:left --sensor follow:right --sensor hall=exec:third");
        assertEquals(List.of("lab1=exec:left", "lab1-2=follow:right", "hall=exec:third"), sensors("a"));
        setup("a", "", "--yes --peer-id lab9");
        assertEquals(List.of("lab9=exec:left", "lab9-2=follow:right", "hall=exec:third"), sensors("a"));
    }

    @Test
    void reinstalledHostThatHadSeveralSensorsPromptsForEachSensorId() throws Exception {
        String line = joinLine();
        String said = setup("b", line + "lab2-2\nRight\n\n\nlab2" + "\n".repeat(5), "--join --peer-id lab2" + TWO);
        assertEquals(List.of("lab2-2=exec:right", "lab2=exec:left"), sensors("b"));
        assertTrue(said.contains("The id of exec:left [lab2-2]:   another sensor has that id") && said.contains("lab2-2 Right"), said);
        said = setup("c", line + "lab2\nexec:right\nRight\nlab2-2" + "\n".repeat(5), "--join");
        assertTrue(said.contains("type an id such as lab2-2"), said);
        assertEquals(List.of("lab2-2=exec:right"), sensors("c"));
        assertThat(setup("d", line, "--yes --join --peer-id lab2" + TWO))
                .contains("exec:left gets the id lab2-2 from the order of the --sensor options.");
    }

    @Test
    void noIdPromptForANewHostASingleSensorHostOrExplicitIds() throws Exception {
        String input = joinLine() + "\n".repeat(10);
        assertThat(setup("b", input, "--join --peer-id lab3" + TWO)).doesNotContain("The id of");
        assertThat(setup("c", input, "--join --peer-id lab4" + TWO)).doesNotContain("The id of");
        assertThat(setup("d", input, "--join --peer-id lab2 --sensor lab2-2=exec:right --sensor lab2=exec:left"))
                .doesNotContain("The id of");
    }
}
