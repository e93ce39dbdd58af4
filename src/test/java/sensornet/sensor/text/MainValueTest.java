package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which number of a message becomes the temperature that rules judge. */
class MainValueTest {
    /** Of each reading; a backtick in a line stands for a double quote. */
    private static List<String> temperatures(String... lines) {
        return Fed.follow(String.join("\n", lines).replace('`', '"')).readings().stream().map(row -> row.split("\\|", -1)[2]).toList();
    }

    @Test
    void mostStandardFieldNameIsChosenAsTheTemperature() {
        assertEquals(List.of("4"), temperatures("{`air_temp`:1,`temp_f`:2,`temp`:3,`temperature_c`:4}"));
        assertEquals(List.of("3"), temperatures("{`air_temp`:1,`temp_f`:2,`temp`:3}"));
        assertEquals(List.of("5.00"), temperatures("{`air_temp`:1,`temp_f`:41}"));
    }

    @Test
    void currentTempIsPreferredAndThenAnUnqualifiedTemperatureName() {
        assertEquals(List.of("3"), temperatures("{`Box temp`:1,`Temperatur`:2,`current_temp`:3}"));
        assertEquals(List.of("2"), temperatures("{`t`:0,`Box temp`:1,`Temperatur`:2,`hum`:40}"));
    }

    @Test
    void secondProbeDoesNotTakeTheColumnOfAMissingProbe() {
        assertEquals(List.of("-20", ""), temperatures("{`a`:{`temp`:-20},`b`:{`temp`:-30}}", "{`b`:{`temp`:-30}}"));
    }

    @Test
    void thresholdInAListIsNotRecordedAsTheTemperature() {
        String limit = "{`name`:`temperature`,`value`:-15,`condition`:`above`}";
        assertEquals(List.of(""), temperatures("{`values`:[" + limit + "]}"));
    }

    @Test
    void senmlBaseValueAndBaseSumAreAddedToTheReportedValueAndSum() {
        assertEquals(List.of("-18"), temperatures("[{`bn`:`vault:`,`bv`:-20,`n`:`temp`,`u`:`Cel`,`v`:2}]"));
        assertEquals(List.of("vault|now||||energy=12"),
                Fed.follow("[{\"bn\":\"vault:\",\"bs\":10,\"n\":\"energy\",\"s\":2}]").readings());
    }

    @Test
    void errorCodeOfADisconnectedProbeIsDroppedWhenTheUnitIsFahrenheit() {
        assertEquals(List.of("own|now||||rssi=-60"), Fed.stdin("{\"temp\":-196.6,\"unit\":\"F\",\"rssi\":-60}").readings());
    }
}
