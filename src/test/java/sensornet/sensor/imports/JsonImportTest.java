package sensornet.sensor.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JsonImportTest {
    private static final String ROW = "{\"time\":\"2025-01-01T00:00Z\",\"temp\":14}";
    private static final String LATER_ROW = "{\"time\":\"2025-01-01T00:02Z\",\"temp\":15}";
    private static final String DAMAGED_ROW = "{\"time\":\"2025-01-01T00:01Z\",\"hum\":4 0,\"min\":" + ROW.replace("14", "3") + "}";
    private static final String CELSIUS = "s|2025-01-01T00:00:00Z|14||";
    private static final String LATER_CELSIUS = "s|2025-01-01T00:02:00Z|15||";
    private static final String FROM_FAHRENHEIT = "s|2025-01-01T00:00:00Z|-10.00||";

    @TempDir
    Path directory;

    private List<String> lines(String text) throws Exception {
        return lines(text, "UTF-8");
    }

    private List<String> lines(String text, String encoding) throws Exception {
        return Imported.of(Files.writeString(directory.resolve("s.json"), text, Charset.forName(encoding)), List.of()).lines();
    }

    @Test
    void escapedUnitOutsideTheRowsIsApplied() throws Exception {
        for (String envelope : List.of("\"unit\": \"\\u00b0F\"", "\"\\u0075nit\": \"\\u00B0F\"", "\"meta\": {\"unit\": \"\\u00b0F\"}")) {
            assertThat(lines("{" + envelope + ", \"rows\": [" + ROW + "]}")).containsExactly(FROM_FAHRENHEIT);
            assertThat(lines("{\"rows\": [" + ROW + "], " + envelope + "}")).containsExactly(FROM_FAHRENHEIT);
        }
    }

    @Test
    void unitInACommentAboveTheRowsIsApplied() throws Exception {
        assertThat(lines("// \"unit\": \"F\"\n[" + ROW + "]")).containsExactly(FROM_FAHRENHEIT);
    }

    @Test
    void braceInAStringOfADamagedRowCostsNoLaterRow() throws Exception {
        String damaged = DAMAGED_ROW.replace("\"hum\"", "\"note\":\"\\\"{\",\"hum\"");
        assertThat(lines("[" + ROW + "," + damaged + "," + LATER_ROW + "]")).containsExactly(CELSIUS, LATER_CELSIUS);
    }

    @Test
    void braceInAStringBetweenRowsCostsNoRow() throws Exception {
        assertThat(lines("[" + ROW + ",\"reboot {\"," + LATER_ROW + "]")).containsExactly(CELSIUS, LATER_CELSIUS);
    }

    @Test
    void unclosedRowThatWouldHideLaterRowsIsRefusedWithItsLine() {
        String text = "[" + ROW + ",\n{\"time\":\"2025-01-01T00:01Z\",\n" + LATER_ROW + ",\n" + LATER_ROW + "]";
        assertThatThrownBy(() -> lines(text)).hasMessageContaining("the JSON in line 2 is not valid");
    }

    @Test
    void escapedTitlesAndNamesGiveTheSameRowsAsPlainOnes() throws Exception {
        String plain = """
                {"channel": {"field1": "🌡 Temp (°F)"}, "feeds": [{"time": "2025-01-01T00:00Z", "sensor": "Küche🌡", "field1": 14}]}""";
        String escaped = plain.replace("🌡", "\\ud83c\\udf21").replace("°", "\\u00b0").replace("ü", "\\u00fc");
        assertThat(lines(escaped)).isEqualTo(lines(plain)).singleElement().asString().endsWith("|-10.00||");
        assertThat(lines("[" + ROW.replace("temp", "temp \\u00b0F") + "]")).containsExactly(FROM_FAHRENHEIT);
    }

    @Test
    void unescapedUnitIsAppliedInEachEncoding() throws Exception {
        for (String encoding : List.of("UTF-8", "windows-1252", "UTF-16", "UTF-16LE")) {
            assertThat(lines("{\"unit\": \"°F\", \"rows\": [" + ROW + "]}", encoding)).containsExactly(FROM_FAHRENHEIT);
        }
    }

    @Test
    void cutOffFileKeepsItsUnitAndLosesOnlyTheLastRow() throws Exception {
        String cut = LATER_ROW.substring(0, LATER_ROW.length() - 2);
        assertThat(lines("{\"unit\": \"°F\", \"rows\": [" + ROW + "," + cut)).containsExactly(FROM_FAHRENHEIT);
        assertThat(lines("[" + ROW + "," + cut + "\0\0\0")).containsExactly(CELSIUS);
    }

    @Test
    void arrayOfALoggerIsReadDespiteWrongCommasAndADamagedRow() throws Exception {
        for (String between : List.of(",", "\n", "]\n[", "," + DAMAGED_ROW + ",")) {
            assertThat(lines("[" + ROW + between + LATER_ROW + ",]")).containsExactly(CELSIUS, LATER_CELSIUS);
        }
    }

    @Test
    void rowWithAFailedProbeKeepsItsOtherValues() throws Exception {
        String rows = ROW.replace("}", ",\"hum\":N/A}") + "," + LATER_ROW.replace("}", ",\"hum\":}");
        for (String text : List.of("[" + rows + "]", "{\"rows\": [" + rows + "]}", rows.replace("},", "}\n"))) {
            assertThat(lines(text)).containsExactly(CELSIUS, LATER_CELSIUS);
        }
    }

    @Test
    void nameInAnotherEncodingIsRefused() {
        assertThatThrownBy(() -> lines("[" + ROW.replace("}", ",\"sensor\":\"Холодильник\"}") + "]", "windows-1251"))
                .hasMessageContaining("--encoding NAME");
    }

    @Test
    void skippedRowIsNamedByItsFirstLine() throws Exception {
        String rows = "[\n" + (ROW + ",").repeat(20) + "\n{\"time\":\"never\",\n\"temp\":1},\n" + LATER_ROW + "]";
        for (String text : List.of(rows, "{\"rows\": " + rows + "}")) {
            Imported imported = Imported.of(Files.writeString(directory.resolve("s.json"), text), List.of());
            assertThat(imported.plans().getFirst().notes()).anySatisfy(note -> assertThat(note).contains("line 3"));
        }
    }

    @Test
    void damageInsideAWrappedArrayIsRefusedWithItsLine() {
        assertThatThrownBy(() -> lines("{\"unit\": \"C\",\n\"rows\": [\n" + ROW + ",\n" + DAMAGED_ROW + ",\n" + LATER_ROW + "]}"))
                .hasMessage("the JSON in line 4 is not valid: correct it, or export the file again");
    }

    @Test
    void damageBeforeTheUnitIsRefusedAndNotTakenForTheEndOfTheFile() {
        assertThatThrownBy(() -> lines("{\"rows\": [" + ROW + ", {\"hum\":4 0}], \"unit\": \"°F\"}")).hasMessageContaining("not valid");
    }

    @Test
    void wrappedArrayMayBeLongerThanALine() throws Exception {
        assertThat(lines("{\"rows\": [" + (ROW + ",").repeat(3_000) + LATER_ROW + "]}")).contains(CELSIUS, LATER_CELSIUS);
    }
}
