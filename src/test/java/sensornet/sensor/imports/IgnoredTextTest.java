package sensornet.sensor.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.sensor.imports.send.RowSpool;

/** An import asks about or reports the dashes and lines that it cannot read, because they may be a minus or the warm readings. */
class IgnoredTextTest {
    @TempDir
    Path directory;

    @Test
    void loneDashAfterTheTimeIsIgnoredWithOneNote() throws Exception {
        for (String dash : List.of(" - ", " \u2013 ", " \u2014 ", " \u2212 ", "\t-\t", " UTC - ", "Z - ")) {
            Imported imported = imported("@" + dash + "4.25 \u00b0C\n@" + dash + "12.5 \u00b0C");
            assertThat(values(imported)).as(dash).containsExactly("4.25||", "12.5||");
            assertThat(notes(imported)).as(dash).singleElement().asString()
                    .startsWith("2 rows are read without the lone dash before a temperature, starting with line 1")
                    .contains("if the dash is a minus, remove the spaces after it");
        }
    }

    @Test
    void loneDashBelowHalfOfATitleGetsTheNote() throws Exception {
        assertThat(notes(imported("Date Time Freezer Temp(\u00b0C)\n@ - 20.5\n@ - 20.25"))).singleElement().asString()
                .startsWith("2 rows are read without the lone dash");
    }

    @Test
    void loneDashAfterALabelRaisesAQuestionThatEitherAnswerSettles() throws Exception {
        for (String dash : List.of(" Temperature: - ", " Temperature:- ", " Temperature= -  ", " Temperature:\t- ", " Temperature - ",
                " Temperature: -\u00a0", " Temperature: \u2013 ", " Temperature: \u2014 ", " - Temperature: - ", "\tTemperature: - ")) {
            String text = "@" + dash + "4.25 \u00b0C\n@" + dash + "12.5 \u00b0C";
            assertThatThrownBy(() -> imported(text), dash).hasMessageContaining("--lone-dash");
            assertThat(values(imported(text, "--lone-dash=minus"))).as(dash).containsExactly("-4.25||", "-12.5||");
            assertThat(values(imported(text, "--lone-dash=punctuation"))).as(dash).containsExactly("4.25||", "12.5||");
        }
    }

    @Test
    void dashThatCannotBeAMinusGetsNoNote() throws Exception {
        for (String text : List.of("@ - Temperature: 4.25 \u00b0C", "@ - -4.25 \u00b0C", "@ 4.25 \u00b0C - 61 %",
                "Time,Note,Temp (\u00b0C)\n@,-,4.25", "Date Time Humidity Temp(\u00b0C)\n@ 61 4.25\n@ - 4.5")) {
            assertThat(notes(imported(text))).as(text).isEmpty();
        }
    }

    @Test
    void loneDashBeforeASecondTemperatureRaisesTheQuestionToo() throws Exception {
        Path file = Files.writeString(directory.resolve("a.txt"), "2026-04-18 09:10:00 4.25 \u00b0C - 20.5 \u00b0C\n"
                + "2026-04-18 09:11:00 4.5 \u00b0C - 20.25 \u00b0C");
        assertThatThrownBy(() -> Imported.of(file, List.of("--time-zone=UTC", "--map=3:temperature"))).hasMessageContaining("--lone-dash");
    }

    @Test
    void paddedDashInACellOfItsOwnIsAMinusEvenAfterAColon() throws Exception {
        for (String separator : List.of("\t", ",", ";")) {
            String table = "Time,Note,Temp (\u00b0C),RH (%)\n@,top:,- 20.5,61\n@,top:,- 20.25,62".replace(",", separator);
            assertThat(values(imported(table))).as(table).containsExactly("-20.5|61|", "-20.25|62|");
        }
    }

    @Test
    void longMinusBelowAPaddedPlusIsASign() throws Exception {
        assertThat(values(imported("@ + 4.5 \u00b0C\n@ \u2212 2.5 \u00b0C"))).containsExactly("4.5||", "-2.5||");
    }

    @Test
    void unreadableLabelledLineIsReportedApartFromTheBanner() throws Exception {
        Imported imported = imported("DHT22 test\nReady\n@ Temperature: 12.25 C (HIGH)\n@ Temperature: 4.25 C\n@ Temperature: 4.5 C");
        assertThat(values(imported)).containsExactly("4.25||", "4.5||");
        assertThat(notes(imported)).satisfiesExactly(
                note -> assertThat(note).startsWith("1 labelled line is ignored").contains("line 3", "12.25 C (HIGH)"),
                note -> assertThat(note).isEqualTo("1 other line is ignored: line 1 'DHT22 test'"));
    }

    @Test
    void singleLabelledLineWithALoneDashRaisesTheQuestion() throws Exception {
        for (String line : List.of("Temp1: - 2.25 C", "Temp (C): - 2.25", "Temp: - 2")) {
            assertThatThrownBy(() -> imported("DS18B20 test\n" + "@ Temp1: 4.25 C\n".repeat(3) + "@ " + line))
                    .hasMessageContainingAll("line 5", line, "--lone-dash");
        }
    }

    @Test
    void ignoredLineThatNamesAnotherZoneRaisesNoQuestion() throws Exception {
        Imported imported = imported("@ Temperature: 4.25 C\nNTP sync, time zone GMT+1\n@ Temperature: 4.5 C");
        assertThat(notes(imported)).containsExactly("1 other line is ignored: line 2 'NTP sync, time zone GMT+1'");
    }

    /** Imports the text, in which each {@code @} stands for the next timestamp. */
    private Imported imported(String text, String... options) throws Exception {
        String timed = text;
        for (int minute = 10; timed.contains("@"); minute++) {
            timed = timed.replaceFirst("@", "2026-04-18 09:" + minute + ":00");
        }
        List<String> all = Stream.concat(Stream.of("--time-zone=UTC"), Stream.of(options)).toList();
        return Imported.of(Files.writeString(directory.resolve("a.txt"), timed), all);
    }

    private static List<String> values(Imported imported) {
        return imported.rows().stream().map(RowSpool.Entry::values).toList();
    }

    private static List<String> notes(Imported imported) {
        return imported.plans().get(0).notes();
    }
}
