package sensornet.sensor.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.PayloadBuffer;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;

/** Lines that are not UTF-8. In their text, a backtick stands for a double quote. */
class LineEncodingTest {
    private final List<String> refusals = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();

    static Stream<String> undecodableNames() {
        return Stream.of("{`name`:`Küche`,`temp`:1}", "{`sensor_id`:`Küche`,`temp`:1}", "{`Küche`:1,`Köche`:2}",
                "{`name`:`BÜFFET`,`temp`:1}", "{`name`:`HÖF`,`temp`:1}", "{`name`:`Raum ÖF`,`temp`:1}", "{`name`:`Fuß C`,`temp`:1}",
                "{`Küche`:{`temp`:1},`Köche`:{`temp`:2}}", "{`type`:`Größe`,`value`:1}", "home/Küche/temp 21.5",
                "{`probes`:[{`name`:`Küche`,`temp`:1},{`name`:`Köche`,`temp`:2}]}", "Küche: 21.5 C", "id=Küche temp=4.5",
                "air,room=Küche temp=21.5", "Küche,,21.5,,", "DATA|Küche||21.5||", "DATA|a||21.5|||größe=1",
                "Gerät;Temperatur\nHalle;21,5", "Küche (°C),Köche (°C)\n1,2", "Température,Humidité,Débit,Côté,Unité\na,,70,40,1000");
    }

    @ParameterizedTest
    @MethodSource("undecodableNames")
    void undecodableNameOrTitleSkipsTheLineAndNamesTheOption(String lines) throws Exception {
        assertThat(rows(lines.getBytes(ISO_8859_1))).isEmpty();
        assertThat(refusals).singleElement().asString().containsOnlyOnce("--sensor-option encoding=");
    }

    @ParameterizedTest
    @MethodSource("undecodableNames")
    void declaredEncodingGivesTheSameRowsAsUtf8(String lines) throws Exception {
        List<String> expected = rows(lines.getBytes(UTF_8));
        assertThat(rows(lines.getBytes(ISO_8859_1), "encoding=ISO-8859-1")).isEqualTo(expected);
        assertThat(rows(lines.getBytes(ISO_8859_1), "own:encoding=windows-1252")).isEqualTo(expected);
        assertThat(rows(lines.getBytes(UTF_8), "encoding=ISO-8859-1")).as("another device of the source").isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"°", "ø", "¡", "º", "ß"})
    void undecodableDegreeSignKeepsFahrenheit(String sign) throws Exception {
        for (String lines : List.of("Temp: 70.7°F", "70.7 °F", "{`temp`:`70.7 °F`}", "{`temp`:70.7,`unit`:`°F`}", "{`Temp °F`:70.7}",
                "id;Temp (°F)\n;70,7", "id,temperature\n,°F\n,70.7")) {
            assertThat(rows(lines.replace("°", sign).getBytes(ISO_8859_1))).as(lines).containsExactly("own|21.50||");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Temp: 70.7éF", "Temp: 70.7 éF", "{`temp`:70.7,`unit`:`éF`}", "id,temperature\n,éF\n,70.7"})
    void unknownSignBeforeFahrenheitIsNeverReadAsCelsius(String lines) throws Exception {
        assertThat(rows(lines.getBytes(ISO_8859_1))).isEmpty();
        assertThat(refusals).singleElement().asString().contains("encoding=");
    }

    @Test
    void undecodableTextThatNamesNothingCostsNoReading() throws Exception {
        String lines = "{`temp`:1,`note`:`Tür zu`}\nid,temp\n,2\nTür offen, bitte schließen\n,3";
        assertThat(rows(lines.getBytes(ISO_8859_1))).containsExactly("own|1||", "own|2||", "own|3||");
    }

    @Test
    void valueWithAnUndecodableUnitIsLoggedWithTheOption() throws Exception {
        assertThat(rows("{`temp`:1,`pm25`:`12 µg/m³`}".getBytes(ISO_8859_1))).containsExactly("own|1||");
        assertThat(logged).anySatisfy(line -> assertThat(line).contains("pm25", "--sensor-option encoding="));
    }

    @Test
    void replacementCharacterThatWasSentAsUtf8IsPartOfTheName() throws Exception {
        assertThat(rows("{`name`:`K\ufffdche`,`temp`:1}".getBytes(UTF_8))).singleElement().asString().startsWith("K-che-");
    }

    @Test
    void multiByteEncodingIsUsedEvenIfALineIsValidUtf8() throws Exception {
        String line = "{`name`:`\u6e29\u5ba4`,`temp`:1}\n{`name`:`\u697c`,`temp`:2}";
        assertThat(rows(line.getBytes("GBK"), "encoding=GBK")).hasSize(2).isEqualTo(rows(line.getBytes(UTF_8)));
    }

    @Test
    void unusableEncodingOptionIsRefusedWithAdvice() {
        List<SensorSpec> specs = SensorSpec.parseAll(List.of("a=stdin"), "p");
        assertThatThrownBy(() -> SensorSpec.withOption(specs, "encoding=no such")).hasMessageContaining("such as ISO-8859-1");
        assertThatThrownBy(() -> SensorSpec.withOption(specs, "encoding=UTF-16")).hasMessageContaining("iconv -f UTF-16 -t UTF-8");
        assertThatThrownBy(() -> SensorSpec.withOption(specs, "b:encoding=latin1")).hasMessageContaining("give no id, or one of a");
    }

    /** Returns each reading as its id and its values. */
    private List<String> rows(byte[] lines, String... options) throws Exception {
        SensorOptions all = new SensorOptions(Arrays.stream(options).map(SensorOption::parse).toList());
        StdinParser parser = new StdinParser("own", false, all, Clock.systemUTC(), new Remarks(logged::add, logged::add), FormerIds.NONE);
        LinePump.Lines noting = new LinePump.Lines() {
            @Override
            public boolean parse(byte[] line, int from, int to, PayloadBuffer out) {
                try {
                    return parser.parse(line, from, to, out);
                } catch (IllegalArgumentException e) {
                    refusals.add(e.getMessage());
                    return false;
                }
            }

            @Override
            public boolean more(PayloadBuffer out) {
                return parser.more(out);
            }
        };
        byte[] quoted = new String(lines, ISO_8859_1).replace('`', '"').getBytes(ISO_8859_1);
        List<String> rows = new ArrayList<>();
        new LinePump("test", new ByteArrayInputStream(quoted), noting)
                .run((payloads, count) -> rows.addAll(List.of(new String(payloads, UTF_8).split(";"))));
        return rows.stream().map(row -> row.replaceFirst("DATA\\|([^|]*)\\|[^|]*", "$1")).toList();
    }
}
