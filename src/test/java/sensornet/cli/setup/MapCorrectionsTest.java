package sensornet.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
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
import sensornet.FullTier;
import sensornet.cli.common.Opt;
import sensornet.cli.common.UsageException;

/** Tests what setup does with an earlier {@code map} when it gets a new one. The id {@code web} names a source. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "as SetupCommandTest")
@FullTier
@Tag("long")
class MapCorrectionsTest {
    @TempDir
    Path dir;

    private String setup(String sensorOptions) throws UsageException, IOException {
        Stream<String> given = Stream.of(sensorOptions.split(" ")).map("--sensor-option="::concat);
        Stream<String> fixed = Stream.of("--no-start", "--yes", "--sensor=web=listen:8086");
        return SetupCommandTest.run(dir, "a", "", Stream.concat(fixed, given).toArray(String[]::new));
    }

    private List<String> fieldOptions(String host) throws IOException {
        return new HostOptions(dir.resolve(host)).all(Opt.SENSOR_OPTION).stream().filter(each -> each.matches(".*(map|drop)=.*")).toList();
    }

    private static List<String> messages(String out) {
        return out.lines().filter(line -> line.matches("(Removing|Warning:) --sensor-option .*")).toList();
    }

    @ParameterizedTest
    @CsvSource({"bed:map=t1:temperature_c,bed:map=t2:temperature_c", "bed:map=t1:temperature_f,bed:map=T2:temp",
        "bed:map=contact:door,bed:map=door:door", "bed:map=t1:temperature_c,bed:map=t1:housing_c",
        "web:map=t1:temperature_c,web:map=t1:temperature_f", "gw:drop=label,gw:map=label:name", "web:map=label:name,web:drop=label"})
    void conflictingOptionReplacesTheEarlierOneAndPrintsANotice(String earlier, String later) throws Exception {
        setup(earlier);
        assertEquals(List.of("Removing --sensor-option " + earlier + ", since " + later + " replaces it."), messages(setup(later)));
        assertEquals(List.of(later), fieldOptions("a"));
    }

    @ParameterizedTest
    @CsvSource({"web:,web:", "'',''", "web:,bed:", "'',bed:", "bed:,''"})
    void conflictingMapOptionsAreBothKeptWithAWarningIfOneMayApplyToManyDevices(String earlierId, String laterId) throws Exception {
        String earlier = earlierId + "map=t1:temperature_c";
        String later = laterId + "map=t2:temperature";
        setup(earlier);
        List<String> messages = messages(setup(later));
        assertEquals(1, messages.size());
        assertTrue(messages.get(0).startsWith("Warning: --sensor-option " + earlier + " is kept in addition to " + later),
                messages::toString);
        assertEquals(List.of(earlier, later), fieldOptions("a"));
    }

    @ParameterizedTest
    @CsvSource({"bed:map=t1:temperature_c,shed:map=t2:temperature_c", "bed:map=t1:temperature_c,bed:map=t2:humidity",
        "bed:map=t1:temperature_c,bed:map=t2:ambient_temp", "web:map=t1:temperature_c,bed:map=t1:temperature_f",
        "bed:drop=t1,bed:map=t1:temperature_c", "bed:drop=t1,bed:drop=t2"})
    void nonConflictingMapOrDropOptionsAreBothKeptWithoutAMessage(String earlier, String later) throws Exception {
        setup(earlier);
        assertEquals(List.of(), messages(setup(later)));
        assertEquals(List.of(earlier, later), fieldOptions("a"));
    }

    @Test
    void twoMapOptionsForOneColumnAreBothKeptUntilSetupIsRerunWithOnlyOne() throws Exception {
        String both = "bed:map=t1:temperature_c bed:map=t2:temperature_c";
        for (int run = 0; run < 2; run++) {
            assertEquals(List.of(), messages(setup(both)));
            assertEquals(List.of(both.split(" ")), fieldOptions("a"));
        }
        assertEquals(1, messages(setup("bed:map=t2:temperature_c")).size());
        assertEquals(List.of("bed:map=t2:temperature_c"), fieldOptions("a"));
    }

    @Test
    void joiningAgainReplacesAMapOptionThatWasCorrectedOnTheFirstHost() throws Exception {
        SetupCommandTest.run(dir, "b", setup("bed:map=t1:temperature_c"), "--no-start", "--yes", "--join");
        String out = SetupCommandTest.run(dir, "b", setup("bed:map=t2:temperature_c"), "--no-start", "--yes", "--join");
        assertEquals(1, messages(out).size(), out);
        assertEquals(List.of("bed:map=t2:temperature_c"), fieldOptions("b"));
    }
}
