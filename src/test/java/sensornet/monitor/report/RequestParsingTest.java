package sensornet.monitor.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sensornet.monitor.export.ExportRequest;
import sensornet.monitor.export.RequestOptions;
import sensornet.monitor.export.RequestRefused;

class RequestParsingTest {
    private static final long NOW = Instant.parse("2026-11-30T23:30:00Z").toEpochMilli();
    private static final Map<String, String> GOOD = Map.of("from", "2026-03-29T02:30", "to", "2026-10-25 02:30:00+01:00", "every", "1h30m",
            "stat", "mean,max", "time-zone", "+05:45", "month", "2026-11", "hidden", "true", "format", "csv");
    private static final String LETTERS = "09-+:.,TZd \n\u0000٣";

    @Test
    void defaultPeriodIsThePreviousMonthInTheRequestedTimeZone() throws RequestRefused {
        ReportRequest request = ReportRequest.of(new RequestOptions(Map.of("time-zone", List.of("Europe/Berlin"))), NOW);
        assertEquals("2026-10-31T23:00:00Z 2026-11-30T23:00:00Z",
                Instant.ofEpochMilli(request.from()) + " " + Instant.ofEpochMilli(request.to()));
    }

    @Test
    void fuzzedReportAndExportOptionsGiveAValidRequestOrAOneLineError() {
        Random random = new Random(11);
        List<String> names = GOOD.keySet().stream().sorted().toList();
        int taken = 0;
        for (int i = 0; i < 3_000; i++) {
            Map<String, List<String>> values = new HashMap<>();
            for (String name : random.ints(3, 0, names.size()).mapToObj(names::get).toList()) {
                StringBuilder text = new StringBuilder(GOOD.get(name));
                int at = random.nextInt(text.length());
                String letter = String.valueOf(LETTERS.charAt(random.nextInt(LETTERS.length())));
                values.put(name, List.of((random.nextBoolean() ? text : text.replace(at, at + random.nextInt(3), letter)).toString()));
            }
            try {
                RequestOptions options = new RequestOptions(values);
                if (i % 2 == 0) {
                    assertEquals(options.has("every"), ExportRequest.of(options).everyMs() > 0, values.toString());
                } else {
                    ReportRequest request = ReportRequest.of(options, NOW);
                    assertTrue(request.from() < request.to(), values.toString());
                }
                taken++;
            } catch (RequestRefused e) {
                assertTrue(e.getMessage().matches("--[a-z-]+ \\P{C}+"), e.getMessage());
            }
        }
        assertTrue(taken > 300 && taken < 2_700, taken + " were taken");
    }
}
