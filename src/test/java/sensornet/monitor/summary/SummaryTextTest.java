package sensornet.monitor.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.domain.series.Figures;
import sensornet.monitor.alarm.book.AlarmRecords.PastAlarm;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.summary.SummaryFacts.Monitored;

class SummaryTextTest {
    private static final long DAY = 86_400_000;
    private static final long NOW = Instant.parse("2027-03-02T08:00:00Z").toEpochMilli();

    private static Monitored freezer(String name, long gapMs, long warmMs) {
        Figures figures = new Figures(DAY);
        figures.reading(0, -21.5);
        figures.reading(1, -18);
        figures.hold(warmMs, -18, 0, true);
        figures.hold(DAY - gapMs - warmMs, -20, 0, false);
        if (figures.outOfRangeMs() > 1_200_000) {
            figures.breakRule();
        }
        return new Monitored(name, ColumnMeaning.of("temperature_c"), figures);
    }

    private static SummaryText text(List<Monitored> watched, Finding... found) {
        return SummaryText.of("Day", new SummaryFacts(NOW - DAY, NOW, watched, List.of(), List.of(), new FindingList(List.of(found))),
                ZoneId.of("UTC"), TemperatureScale.C);
    }

    @Test
    void dashboardSummaryHasTheHeadlineOpenAlarmsPeriodAndSensorRows() {
        Finding open = new Finding("alarm_limit", Finding.Severity.ALARM, "A", "A is warm", "");
        SummaryText summary = text(List.of(freezer("Lab: A", 0, 0)), open);
        assertEquals(List.of("Day: 1 open alarm.", "Open: A is warm"), summary.head());
        assertEquals("Minimum to maximum, Mon 1 Mar 08:00 to Tue 2 Mar 08:00 UTC", summary.period());
        assertEquals(List.of(new SummaryText.Row("Lab: A", "-21.5 to -18 °C")), summary.sensors());
        assertEquals(summary.head(), text(List.of(), open).head(), "no line is lost without a monitored sensor");
    }

    @Test
    void headlineSaysAllIsWellOnlyIfSensorsAreMonitoredWithoutGapsOrLongExcursions() {
        assertEquals("Day: all is well", text(List.of(freezer("F", 0, 60_000))).title());
        assertEquals("Day: 1 sensor with gaps", text(List.of(freezer("F", 60_000, 0))).title());
        assertEquals("Day: 1 sensor out of range", text(List.of(freezer("F", 0, 3_600_000))).title());
        assertEquals("Day: no sensor is watched", text(List.of()).title());
    }

    @Test
    void networkOutageBetweenTwoHostsIsSummarizedInOneLine() {
        List<PastAlarm> ended = Stream.of("a", "b").map(host -> new Alarm(host, new Alarm.Source(Alarm.Kind.HOST, "", "", "", host, ""),
                NOW - 3_600_000, 180_000, null, "Host " + host + " is back"))
                .map(alarm -> new PastAlarm(alarm, NOW, List.of(), alarm, "a and b could not reach each other", false, "")).toList();
        SummaryFacts facts = new SummaryFacts(NOW - DAY, NOW, List.of(), List.of(), ended, new FindingList(List.of()));
        String text = SummaryText.of("Day", facts, ZoneId.of("UTC"), TemperatureScale.C).text();
        assertTrue(text.matches("Day: 1 network outage.\n[^\n]*\\d: a and b could not reach each other"), text);
    }

    @Test
    void briefExcursionIsShownAsAToleratedPeakOnlyAfterItEnds() {
        Monitored freezer = freezer("F", 0, 60_000);
        assertThat(text(List.of(freezer)).text()).endsWith(", tolerated peaks 1 min");
        freezer.figures().hold(60_000, -4, 0, true);
        assertThat(text(List.of(freezer)).text()).endsWith(", out of range 2 min");
        assertTrue(text(List.of(freezer("A", 0, 0), freezer)).text().endsWith("\nA: -21.5 to -18 °C"), "it comes before a healthy one");
    }

    @Test
    void switchStatesAreShownAsWordsWithoutRepeatingTheQuantityName() {
        Figures figures = new Figures(0);
        figures.reading(0, 1);
        figures.reading(1, 0);
        assertThat(text(List.of(new Monitored("Mains power", ColumnMeaning.of("on"), figures))).text()).endsWith("Mains power: off and on");
        assertThat(text(List.of(new Monitored("Hall", ColumnMeaning.of("door_open"), figures))).text()).endsWith(": door closed and open");
    }

    @Test
    void problemReplacesTheAllIsWellHeadlineButAdviceDoesNot() {
        List<Monitored> healthy = List.of(freezer("F", 0, 0));
        assertThat(text(healthy, Finding.advice("k", "", "alone", "add")).text()).startsWith("Day: all is well.\nAdvice: alone\n");
        assertThat(text(healthy, Finding.trouble("k", "", "broken", "mend")).text()).startsWith("Day: 1 problem.\nbroken: mend\n");
        assertThat(text(healthy, Finding.trouble("past_limit", "", "open", "")).text()).startsWith("Day: no alarm so far.\nopen\n");
    }

    @Test
    void sixtySensorsWithLongNamesFitOneMessageAndTheSensorWithGapsComesFirst() {
        String text = text(IntStream.rangeClosed(1, 60).mapToObj(n -> freezer("Tiefkühltruhe im zweiten Obergeschoss hinten links, Nr. "
                + n, n == 60 ? 7_200_000 : 0, 0)).toList()).text();
        assertEquals(62, text.lines().count());
        assertTrue(text.getBytes(StandardCharsets.UTF_8).length <= Memo.MAX_BYTES);
        assertTrue(text.lines().toList().get(2).endsWith("Nr. 60: -21.5 to -18 °C, gaps 2 h"), text);
    }
}
