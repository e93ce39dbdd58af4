package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.rule.Spans.DAY;
import static sensornet.monitor.alarm.rule.Spans.HOUR;
import static sensornet.monitor.alarm.rule.Spans.MINUTE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.RuleSuggestion;

/** A rule is suggested from the past, and tried on what follows. */
class SuggestionTest {
    private static final int SEEDS = Integer.getInteger("suggest.seeds", 3);

    private static NavigableMap<Long, Double> series(int days, int everyMin, IntToDoubleFunction byMinute) {
        NavigableMap<Long, Double> series = new TreeMap<>();
        for (int minute = 0; minute < days * 24 * 60; minute += everyMin) {
            series.put(BEGIN + minute * MINUTE, Math.rint(byMinute.applyAsDouble(minute) * 10) / 10);
        }
        return series;
    }

    private static Lookback recorded(Map<Long, Double> series) {
        Lookback lookback = new AlarmGroup().lookback("c");
        series.forEach((time, value) -> ((MemoryReadings) lookback.past()).add("c", "s", time, Rule.TEMPERATURE, value));
        return lookback;
    }

    private static RuleSuggestion suggest(NavigableMap<Long, Double> past, TemperatureScale scale) throws RuleException {
        return RuleTrial.suggest("s", scale, recorded(past), new Now(0, past.lastKey())).get(0);
    }

    private static RuleSuggestion suggest(NavigableMap<Long, Double> past) throws RuleException {
        return suggest(past, TemperatureScale.C);
    }

    private static long rings(String rule, NavigableMap<Long, Double> series) throws RuleException {
        return RuleTrial.run(RuleParser.parse(rule), List.of(), series.firstKey(), recorded(series), new Now(0, series.lastKey())).count();
    }

    private static double cycle(int minute) {
        return -20 + 2 * Math.sin(minute * 2 * Math.PI / 40);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void suggestedRuleRaisesAtMostOneFalseAlarmAMonthAndDetectsAFailure(Appliance place) throws RuleException {
        List<String> faults = new ArrayList<>();
        long all = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            int days = List.of(2, 2, 7, 30).get(seed % 4);
            double[] minutes = place.minutes(seed, days + 30);
            NavigableMap<Long, Double> series = series(days + 30, List.of(5, 10, 15).get(seed % 3), minute -> minutes[minute]);
            String rule = suggest(series.headMap(BEGIN + days * DAY, false)).rule();
            long rings = rings(rule, series.tailMap(BEGIN + days * DAY, true));
            all += rings;
            // It warms by a tenth of its distance to a summer day each hour, or a room loses its heating in winter.
            double outside = place == Appliance.ROOM ? -10 : 30;
            long told = rings(rule, series(1, 5, minute -> outside + (place.usual - outside) * Math.exp(-minute / 600.0))
                    .headMap(BEGIN + 5 * HOUR, true));
            if (rings > 1 || told != 1) {
                faults.add("seed " + seed + ", " + rule + ": " + rings + " needless, " + told + " in five hours of a failure");
            }
        }
        System.out.println(place + ": " + all + " alarms in " + SEEDS + " months, and " + faults.size() + " faults");
        assertEquals(List.of(), faults);
    }

    @Test
    void suggestedLimitLiesAboveTheCompressorCycleInCelsiusAndFahrenheit() throws RuleException {
        NavigableMap<Long, Double> week = series(7, 5, SuggestionTest::cycle);
        assertEquals("s above -15 for 60m", suggest(week).rule());
        assertEquals("s above 4F for 60m", suggest(week, TemperatureScale.F).rule());
    }

    @Test
    void regularDefrostsLengthenTheSuggestedDelayButDoNotRaiseTheLimit() throws RuleException {
        assertEquals("s above -15 for 90m", suggest(series(7, 2, minute -> minute % 480 < 62 ? -3 : cycle(minute))).rule());
    }

    @Test
    void suggestedLowerLimitOfAFridgeIsNotBelowFreezing() throws RuleException {
        assertEquals("s outside 0..5 for 30m", suggest(series(7, 5, minute -> 2 + Math.sin(minute / 9.0))).rule());
    }

    @Test
    void suggestedRangeIsNarrowerForAnIncubatorThanForARoom() throws RuleException {
        assertEquals("s outside 34..40 for 30m", suggest(series(7, 5, minute -> 37 + Math.sin(minute / 9.0) / 2)).rule());
        assertEquals("s outside 15..27 for 30m", suggest(series(7, 5, minute -> 21 + Math.sin(minute / 9.0) / 2)).rule());
    }

    @Test
    void pastOrOngoingThawDoesNotRaiseTheSuggestedLimit() throws RuleException {
        for (int start : List.of(3_000, 7 * 24 * 60 - 300)) {
            RuleSuggestion suggestion = suggest(series(7, 5, minute -> minute >= start && minute < start + 360 ? 6 : cycle(minute)));
            assertEquals("s above -15 for 60m", suggestion.rule());
            assertTrue(suggestion.text().contains("would have raised an alarm"), suggestion.text());
        }
    }

    @Test
    void dailyWarmPeriodRaisesTheSuggestedLimit() throws RuleException {
        RuleSuggestion suggestion = suggest(series(7, 5, minute -> minute % 1_440 < 180 ? -12 : cycle(minute)));
        assertEquals("s above -9 for 60m", suggestion.rule());
        assertTrue(suggestion.text().contains("would not have raised an alarm"), suggestion.text());
    }

    @Test
    void suggestionWarnsIfHistoryExcludingGapsIsShorterThanAWeek() throws RuleException {
        assertThat(suggest(series(6, 5, SuggestionTest::cycle)).text()).contains("too short to trust");
        assertThat(suggest(series(7, 5, SuggestionTest::cycle)).text()).doesNotContain("too short");
        NavigableMap<Long, Double> interrupted = series(20, 5, SuggestionTest::cycle);
        interrupted.subMap(BEGIN + DAY, BEGIN + 19 * DAY).clear();
        assertThat(suggest(interrupted).text()).contains("too short to trust");
    }

    @Test
    @Tag("long")
    void rulesSuggestedForRealRoomsAverageAtMostOneAlarmInTenMonths() throws IOException, RuleException {
        for (int days : List.of(2, 7)) {
            List<Long> rings = ringsOfRealMonths("flat.csv.gz", days);
            assertTrue(rings.size() >= 12 && rings.stream().mapToLong(each -> each).sum() <= rings.size() / 10, rings.toString());
        }
    }

    /** For each sensor and each start, ten days apart, how often the rule from so many days rings in the next 30. */
    private static List<Long> ringsOfRealMonths(String file, int days) throws IOException, RuleException {
        Map<String, NavigableMap<Long, Double>> sensors = new TreeMap<>();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(RealSeries.file(file)))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().map(line -> List.of(line.split(","))).forEach(cells -> sensors
                    .computeIfAbsent(cells.get(1), id -> new TreeMap<>()).put(Long.valueOf(cells.get(0)), Double.valueOf(cells.get(3))));
        }
        List<Long> rings = new ArrayList<>();
        for (NavigableMap<Long, Double> series : sensors.values()) {
            for (long asked = series.firstKey() + days * DAY; asked + 30 * DAY <= series.lastKey(); asked += 10 * DAY) {
                NavigableMap<Long, Double> past = series.subMap(asked - days * DAY, true, asked, true);
                NavigableMap<Long, Double> next = series.subMap(asked, false, asked + 30 * DAY, true);
                String rule = past.isEmpty() || next.isEmpty() ? null : suggest(past).rule();
                if (rule != null) {
                    rings.add(rings(rule, next));
                }
            }
        }
        System.out.println(file + " after " + days + " days: " + rings.stream().filter(each -> each > 0).count() + " of " + rings.size()
                + " rules rang, " + rings.stream().mapToLong(each -> each).sum() + " times");
        return rings;
    }
}
