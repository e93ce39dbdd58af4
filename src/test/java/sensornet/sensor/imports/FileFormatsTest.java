package sensornet.sensor.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.sensor.imports.file.FileLimits;
import sensornet.sensor.imports.file.InputFile;
import sensornet.sensor.imports.file.LoneDash;
import sensornet.sensor.imports.file.UnreadableFile;
import sensornet.sensor.imports.plan.FilePlanner;
import sensornet.sensor.imports.plan.ImportOptions;
import sensornet.sensor.imports.send.RowSpool;

/** Workbooks, archives and the limits of a file. */
@FullTier
class FileFormatsTest {
    private static final String HEADER = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa";

    @TempDir
    Path directory;

    private Path gzip(String... members) throws IOException {
        Path file = directory.resolve("attic.csv.gz");
        try (OutputStream out = Files.newOutputStream(file)) {
            for (String member : members) {
                GZIPOutputStream packed = new GZIPOutputStream(out);
                packed.write(member.getBytes(StandardCharsets.UTF_8));
                packed.finish();
            }
        }
        return file;
    }

    private static void assertRefused(Path file, String part) {
        String message = assertThrows(UnreadableFile.class, () -> Imported.of(file, List.of())).getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void progressShowsNoBytesLeftOnceTheFileIsRead() throws Exception {
        Path file = Files.writeString(directory.resolve("s.csv"), "time,temp\n" + "2025-01-01T00:00Z,1\n".repeat(3));
        long[] left = {1};
        try (InputFile input = new InputFile(file, (done, all) -> left[0] = all - done); RowSpool spool = new RowSpool()) {
            new FilePlanner(ImportOptions.NONE, spool, Imported.NOW)
                    .convert("s.csv", input.sheets(Optional.empty(), LoneDash.UNKNOWN, Optional.empty()));
        }
        assertTrue(left[0] <= 0, left[0] + " bytes left");
    }

    @Test
    void multiMemberGzipIsImportedAndATruncatedOneIsRefused() throws Exception {
        Path file = gzip(HEADER + "\n1,2025-01-01T00:00:00Z,a,1.5,,\n", HEADER + ",co2_ppm\n2,2025-01-01T00:01:00Z,a,2.5,,,612\n");
        assertEquals(List.of("a|2025-01-01T00:00:00Z|1.5||", "a|2025-01-01T00:01:00Z|2.5|||co2_ppm=612"),
                Imported.of(file, List.of()).lines());
        byte[] whole = Files.readAllBytes(file);
        assertRefused(Files.write(file, Arrays.copyOf(whole, whole.length - 12)), "cut off");
    }

    @Test
    void workbookWithDateCellsIsImportedAsOneSensorPerDataSheet() throws Exception {
        Path file = directory.resolve("lab.xlsx");
        try (OutputStream out = Files.newOutputStream(file); Workbook book = new Workbook(out, "test", "1.0")) {
            Worksheet details = book.newWorksheet("Details");
            details.value(0, 0, "Serial");
            details.value(0, 1, 1_750_068_000);
            details.value(0, 2, 5);
            Worksheet one = book.newWorksheet("Fridge 1");
            List<String> titles = List.of("Date", "Time", "Temp", "Humidity");
            for (int i = 0; i < titles.size(); i++) {
                one.value(2, i, titles.get(i));
            }
            one.value(3, 0, LocalDateTime.parse("2025-03-04T00:00"));
            one.style(3, 0).format("dd/mm/yyyy").set();
            one.value(3, 1, 0.3541666666666667);
            one.style(3, 1).format("h:mm").set();
            one.value(3, 2, 41);
            one.style(3, 2).format("0.0\"\u00b0F\"").set();
            one.value(3, 3, 0.455);
            one.style(3, 3).format("0.0%").set();
            Worksheet two = book.newWorksheet("Shed");
            two.value(0, 0, "Timestamp");
            two.value(0, 1, "Temperature (\u00b0C)");
            two.value(1, 0, LocalDateTime.parse("2025-03-04T10:20:30"));
            two.style(1, 0).format("yyyy-mm-dd hh:mm:ss").set();
            two.value(1, 1, 0.1 + 0.2);
        }
        assertEquals(List.of("lab-Fridge-1|2025-03-04T08:30:00Z|5.00|45.5|", "lab-Shed|2025-03-04T10:20:30Z|0.3||"),
                Imported.of(file, List.of("--time-zone=UTC")).lines());
        assertEquals(List.of("lab|2025-03-04T10:20:30Z|0.3||"), Imported.of(file, List.of("--time-zone=UTC", "--sheet=shed")).lines());
    }

    @Test
    void filesBeyondTheLineColumnOrCompressionLimitAreRefused() throws IOException {
        Path file = directory.resolve("file");
        assertRefused(Files.writeString(file, "time,temp\n" + "1".repeat(FileLimits.LINE + 1)), "line 2 is longer");
        assertRefused(Files.writeString(file, "time" + ",x".repeat(FileLimits.COLUMNS)), "columns");
        assertRefused(Files.writeString(file, "[{\"a\":\"" + "x".repeat(FileLimits.LINE) + "\"}]"), "JSON object in line 1");
        assertRefused(gzip("\n".repeat(17 << 20)), "times its size");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("[Content_Types].xml"));
            zip.putNextEntry(new ZipEntry("xl/worksheets/sheet1.xml"));
            zip.write(new byte[17 << 20]);
        }
        assertRefused(file, "times its size");
    }

    @Test
    void unsupportedFilesAreRefusedWithTheReason() throws IOException {
        Path file = directory.resolve("file");
        assertRefused(Files.writeString(file, "%PDF-1.4"), "PDF");
        assertRefused(Files.write(file, new byte[] {1, 2, 3, 4, 5, 6, 7, 8}), "not a text file");
        assertRefused(Files.writeString(file, "PK\3\4 and no more"), "damaged");
        assertRefused(Files.writeString(file, ""), "no table");
        assertRefused(directory, "directory");
    }

    @Test
    void utf16AndUtf32AreDetectedByByteOrderMarkOrZeroBytes() throws Exception {
        String text = "time,temp\n2025-01-01T00:00Z,1\n";
        for (String name : List.of("UTF-16LE", "UTF-16BE", "UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM")) {
            Path file = Files.write(directory.resolve("s.txt"), text.getBytes(Charset.forName(name)));
            assertEquals(List.of("s|2025-01-01T00:00:00Z|1||"), Imported.of(file, List.of()).lines(), name);
        }
    }

    @Test
    void bracesAndBackslashesInsideJsonStringsDoNotBreakParsing() throws Exception {
        assertEquals(List.of("s|2025-01-01T00:00:00Z|1||"), lines("""
                {"folder": "c:\\\\", "title": "a \\", {",
                 "feeds": [{"time": "2025-01-01T00:00Z", "note": "} \\" { \\\\", "temp": 1}]}
                """));
    }

    @Test
    void inexactWorkbookTimesAreRoundedAndHour24IsTheNextMidnight() throws Exception {
        Path file = directory.resolve("lab.xlsx");
        try (OutputStream out = Files.newOutputStream(file); Workbook book = new Workbook(out, "test", "1.0")) {
            Worksheet sheet = book.newWorksheet("Sheet");
            sheet.value(0, 0, "Date");
            sheet.value(0, 1, "Time");
            sheet.value(0, 2, "Temp");
            List<Double> days = List.of(0.24999998, 0.50000002, 1.0);
            for (int row = 1; row <= days.size(); row++) {
                sheet.value(row, 0, "2025-03-04");
                sheet.value(row, 1, days.get(row - 1));
                sheet.style(row, 1).format("h:mm").set();
                sheet.value(row, 2, row);
            }
        }
        assertEquals(List.of("lab|2025-03-04T06:00:00Z|1||", "lab|2025-03-04T12:00:00Z|2||", "lab|2025-03-05T00:00:00Z|3||"),
                Imported.of(file, List.of("--time-zone=UTC")).lines());
    }

    private List<String> lines(String text) throws Exception {
        return Imported.of(Files.writeString(directory.resolve("s.txt"), text), List.of("--time-zone=UTC")).lines();
    }

    @Test
    void timeOfDayIsReadAsPartOfTheTimestampAndNotAsAValue() throws Exception {
        for (String table : List.of("No.\t\t\tTime\t\t Temperature\u00b0C   Humidity%RH \t\n  1\t\t2025-02-17 09:00:00\t\t4.5\t\t  \n",
                "Time\tTemp\tRH\n2025-02-17\t09:00:00\t4.5\n", "Time,Temp,Humidity\n2025-02-17,09:00:00,4.5,\n",
                "Date,Klo,Temp\n2025-02-17,09:00:00,4.5\n", "Date,Klo (h),Temp\n2025-02-17,09:00:00,4.5\n")) {
            assertEquals(List.of("s|2025-02-17T09:00:00Z|4.5||"), lines(table), table);
        }
    }

    @Test
    void singleTimeHeaderCoversSeparateDateAndTimeCells() throws Exception {
        for (String title : List.of("Time", "Date/Time", "Zeit")) {
            assertEquals(List.of("s|2025-02-17T09:00:00Z||||probe1=4.5"), lines(title + ",Probe1,Probe2\n2025-02-17,09:00:00,4.5\n"));
        }
    }

    @Test
    void valuesStayUnderTheirHeadersWhenARowStartsWithAnEmptyCell() throws Exception {
        assertEquals(List.of("s|2025-02-17T09:00:00Z|4.5||"), lines("Time,Stamp,Temp\n,2025-02-17 09:00:00,4.5\n"));
    }

    @Test
    void temperatureIsConvertedFromFahrenheitIfTheEntityIdEndsInF() throws Exception {
        assertEquals(List.of("sensor.temperatur_keller_f|2025-06-20T10:00:00Z|5.00||"),
                lines("entity_id,state,last_changed\nsensor.temperatur_keller_f,41,2025-06-20T10:00:00Z\n"));
    }

    @Test
    void quantityIsInferredFromTheWordsInTheEntityId() throws Exception {
        Map<String, String> entities = Map.of("keller_temperatur", "14||", "keller_luftfeuchtigkeit_2", "|14|", "temperatur_keller", "14||",
                "max_room_temperature_sensor_humidity", "|14|", "temperature_humidity_sensor_battery", "|||state=14",
                "room_target_temperature", "|||state=14", "luftbefeuchter", "|||state=14",
                "taupunkt_temperatur", "|||state=14");
        assertEquals(entities.keySet().stream().sorted().map(id -> "sensor." + id + "|2025-06-20T10:00:00Z|" + entities.get(id)).toList(),
                lines(entities.keySet().stream().map(id -> "sensor." + id + ",14,2025-06-20T10:00:00Z\n")
                        .collect(Collectors.joining("", "entity_id,state,last_changed\n", ""))).stream().sorted().toList());
    }
}
