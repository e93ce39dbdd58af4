package sensornet.sensor.imports;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.text.ZoneNames;
import sensornet.sensor.imports.cell.DateOrder;
import sensornet.sensor.imports.cell.NumberText;
import sensornet.sensor.imports.cell.Stamp;
import sensornet.sensor.imports.cell.TimeText;

/** Seeded: what is written in any supported way is read back. */
class ImportPropertiesTest {
    private static final List<String> LOCAL = List.of("yyyy-MM-dd HH:mm:ss", "dd.MM.yyyy HH:mm:ss", "d/M/yyyy h:mm:ss a", "d/M/yy H:mm:ss",
            "yyyy/MM/dd'T'HH:mm:ss.SSS", "MMM d, yyyy 'at' hh:mm:ssa", "EEE, dd MMM yyyy HH:mm:ss", "dd-MMM-yy HH:mm:ss",
            "HH:mm:ss dd/MM/yyyy", "yyyyMMdd'T'HHmmss", "yyyy-MM-dd_HH-mm-ss", "EEE MMM d HH:mm:ss yyyy", "d. MMMM yyyy, HH.mm.ss",
            "yyyy\u5e74M\u6708d\u65e5 H:mm:ss", "yyyy:MM:dd HH:mm:ss", "yyyyMMdd HH:mm:ss");
    private static final List<String> ZONED = List.of("yyyy-MM-dd'T'HH:mm:ssXXX", "yyyy-MM-dd HH:mm:ss Z", "yyyy-MM-dd HH:mm:ss.SSSx",
            "EEE MMM dd yyyy HH:mm:ss 'GMT'Z '(Some Standard Time)'", "yyyyMMdd'T'HHmmssX", "yyyy-MM-dd'T'HH:mm:ssXXX'[Asia/Tokyo]'");

    @TempDir
    Path directory;
    private final Random random = new Random(48);

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Test
    @Tag("long")
    void fixedWidthHeadersMatchTheirColumnsInAnyOrderAndAlignment() throws Exception {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            String fan = random.nextBoolean() ? "840" : "";
            List<List<String>> columns = new ArrayList<>(List.of(List.of("Speed of fan", fan, "900"), List.of("Air temp", "14.5", "9"),
                    List.of("Humidity", "71", "")));
            Collections.shuffle(columns, random);
            columns.add(0, List.of(List.of("Time", "Date Time", "Date and time").get(seed % 3), "2025-08-14 09:00", "2025-08-14 09:10"));
            String cell = (random.nextBoolean() ? "%-" : "%") + (18 + random.nextInt(5)) + "s";
            String text = IntStream.range(0, 3).mapToObj(line -> columns.stream().map(column -> cell.formatted(column.get(line)))
                    .collect(Collectors.joining())).collect(Collectors.joining("\n"));
            Path file = Files.writeString(directory.resolve("s.txt"), text);
            assertEquals(List.of("s|2025-08-14T09:00:00Z|14.5|71|" + (fan.isEmpty() ? "" : "|speed_of_fan=840"),
                    "s|2025-08-14T09:10:00Z|9|||speed_of_fan=900"),
                    assertDoesNotThrow(() -> Imported.of(file, List.of("--time-zone=UTC")), text).lines(), text);
        }
    }

    @Test
    void timesInManyLocalAndZonedFormatsAreParsed() {
        for (int i = 0; i < 2000; i++) {
            ZoneOffset offset = ZoneOffset.ofTotalSeconds(1800 * (random.nextInt(48) - 22));
            LocalDateTime time = LocalDateTime.ofEpochSecond(1_000_000_000L + random.nextInt(800_000_000), 0, offset);
            String text = DateTimeFormatter.ofPattern(any(i % 2 == 0 ? LOCAL : ZONED), Locale.US).format(time.atOffset(offset));
            Stamp stamp = TimeText.parse(text);
            assertNotNull(stamp, text);
            assertEquals(time, stamp.date(DateOrder.DAY_FIRST).atStartOfDay().plusNanos(stamp.nanoOfDay()), text);
            assertEquals(i % 2 == 0 ? List.of() : List.of(offset), ZoneNames.find(stamp.zone()), text);
        }
        List.of("21.5", "1.2.3", "192.168.1.10", "25:61", "12 34 56", "2025-01-01 10:00;5")
                .forEach(text -> assertNull(TimeText.parse(text)));
    }

    @Test
    void numbersInUsGermanFrenchAndSwissFormatsAreParsed() {
        for (int i = 0; i < 2000; i++) {
            BigDecimal number = BigDecimal.valueOf(random.nextInt() >> random.nextInt(31), 2);
            String text = String.format(any(List.of(Locale.US, Locale.GERMANY, Locale.FRANCE, Locale.forLanguageTag("de-CH"))),
                    any(List.of("%.2f", "%,.2f", "%+.2f \u00b0C", "%.12e")), number);
            assertEquals(number.doubleValue(), NumberText.parse(text).value(), text);
        }
        List.of("", "-", ".", "1.2.3", "8e5512", "12 34", "3rd", "1,2,3").forEach(text -> assertNull(NumberText.parse(text), text));
    }

    @Test
    @Tag("long")
    void localTimesAcrossTheEndOfDaylightSavingAreImportedAsEvenlySpacedUtcTimes() throws Exception {
        ZoneId zone = ZoneId.of("Europe/Berlin");
        for (int i = 0; i < 40; i++) {
            String separator = any(List.of(",", ";", "\t", "|"));
            DateTimeFormatter format = DateTimeFormatter.ofPattern(any(LOCAL), Locale.US);
            char mark = any(List.of('.', ','));
            int step = any(List.of(600, 1800, 3600));
            List<String> expected = new ArrayList<>();
            List<String> lines = new ArrayList<>();
            for (int row = 0; row < 40; row++) {
                Instant time = Instant.parse("2025-10-25T22:00:00Z").plusSeconds((long) row * step);
                String value = BigDecimal.valueOf(random.nextInt(300) - 200, 1).toString();
                expected.add("t|" + time + '|' + value + "||");
                lines.add(row + separator + '"' + format.format(time.atZone(zone)) + '"' + separator + '"' + value.replace('.', mark)
                        + '"');
            }
            if (random.nextBoolean()) {
                Collections.reverse(lines);
            }
            lines.add(0, String.join(separator, "No", "Time", "Temp (\u00b0C)"));
            Path file = Files.writeString(directory.resolve("t.csv"), String.join(any(List.of("\n", "\r\n", "\r")), lines),
                    any(List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)));
            assertEquals(expected, Imported.of(file, List.of("--time-zone=" + zone, "--day-first")).lines(),
                    lines.subList(0, 3).toString());
        }
    }

    @Test
    @Tag("long")
    void damagedFilesAreRefusedOrGiveValidRows() {
        List<byte[]> seeds = ImportFuzz.seeds();
        List<String> pieces = List.of(",", ";", "\"", "\n", "\t", " ", "9", "-", "e99", ":", "{", "}", "[", "(", "\u00b0F", "time", "",
                "0");
        for (int i = 0; i < Integer.getInteger("import.mutations", 150); i++) {
            StringBuilder text = new StringBuilder(new String(any(seeds), StandardCharsets.UTF_8));
            for (int edits = 1 + random.nextInt(6); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, Math.min(text.length(), at + random.nextInt(4) * random.nextInt(4)), any(pieces));
            }
            assertDoesNotThrow(() -> ImportFuzz.fuzzerTestOneInput(text.toString().getBytes(StandardCharsets.UTF_8)), text::toString);
        }
    }
}
