package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import sensornet.model.payload.Payload;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;

/**
 * The table in kinds.md of what is recorded of which line, compared with what is recorded; {@code -Dtable.rewrite=true}
 * writes it.
 */
class LinesTableTest {
    private static final Path PAGE = Path.of("src", "test", "resources", "lines", "kinds.md");
    private static final Path KINDS = Path.of("src", "test", "resources", "lines", "kinds.txt");
    private static final String BEGIN = "| what it is | sensor | °C | % | hPa | extra fields |\n| --- | --- | --- | --- | --- | --- |\n";
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2024-01-04T11:05:31Z"), ZoneOffset.UTC);

    @Test
    void theTableOfLinesIsTrue() throws IOException {
        List<String> rows = new ArrayList<>();
        for (String kind : Files.readString(KINDS).split("(?m)^== ")) {
            if (!kind.startsWith("#")) {
                rows.add(row(kind.lines().toList()));
            }
        }
        assertTrue(rows.size() >= 25, "only " + rows.size());
        String page = Files.readString(PAGE);
        int from = page.indexOf(BEGIN) + BEGIN.length();
        assertTrue(from > BEGIN.length(), "there is no such table");
        String table = rows.stream().collect(Collectors.joining("\n", "", "\n"));
        if (Boolean.getBoolean("table.rewrite")) {
            Files.writeString(PAGE, page.substring(0, from) + table);
        } else {
            assertEquals(table, page.substring(from));
        }
    }

    private static String row(List<String> kind) {
        List<SensorOption> options = new ArrayList<>();
        StringBuilder input = new StringBuilder();
        for (String line : kind.subList(1, kind.size())) {
            if (line.startsWith("-- ")) {
                options.add(SensorOption.parse(line.substring(3)));
            } else {
                input.append(line).append('\n');
            }
        }
        String shown = kind.stream().filter(line -> line.startsWith("-- ")).map(line -> "`" + line.substring(3) + "`").collect(Collectors.joining(", "));
        return "| " + kind.get(0) + (shown.isEmpty() ? "" : "; " + shown) + " | " + recorded(input.toString(), new SensorOptions(options)) + " |";
    }

    private static String recorded(String input, SensorOptions options) {
        StdinParser parser = new StdinParser("own", false, options, CLOCK, new Remarks(line -> { }, line -> { }), FormerIds.NONE);
        String result = "- | | | | nothing";
        for (String line : input.startsWith("{\n") ? List.of(input) : input.lines().toList()) {
            try {
                var reading = parser.reading(line);
                if (reading != null) {
                    result = cells(reading.payload());
                }
            } catch (IllegalArgumentException e) {
                result = "- | | | | nothing: a bad line";
            }
        }
        return result;
    }

    private static String cells(byte[] bytes) {
        Payload payload = new Payload();
        assertEquals(bytes.length, payload.read(bytes, 0, bytes.length));
        List<String> cells = new ArrayList<>();
        for (int field : new int[]{Payload.SENSOR, Payload.TEMPERATURE, Payload.HUMIDITY, Payload.PRESSURE}) {
            cells.add(text(payload, payload.from(field), payload.to(field)));
        }
        List<String> further = new ArrayList<>();
        for (int i = 0; i < payload.further(); i++) {
            further.add("`" + text(payload, payload.nameFrom(i), payload.nameTo(i)) + "` " + text(payload, payload.valueFrom(i), payload.valueTo(i)));
        }
        cells.add(String.join(", ", further));
        return String.join(" | ", cells).replaceAll("\\|  (?=\\|)", "| ").strip();
    }

    private static String text(Payload payload, int from, int to) {
        return new String(payload.buf(), from, to - from, StandardCharsets.US_ASCII);
    }
}
