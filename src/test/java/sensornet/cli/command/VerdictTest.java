package sensornet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.base.ThisRelease;
import sensornet.cli.common.UsageException;
import sensornet.replication.logbook.Edit;

/** What an auditor reads on the first sheet of June. Each probe reports every five minutes, from the last day of May into July. */
@FullTier
class VerdictTest {
    private static final int DAY = 288;
    /** The number of the reading on Tuesday 3 June at 10:00. */
    private static final int TUESDAY = 3 * DAY + 120;
    private static final String TUESDAY_TIME = "2025-06-03T10:00:00Z";
    private static final String BEFORE = "2025-05-01T00:00:00Z";
    private static final IntFunction<String> THREE_DAYS_SILENT = i -> i >= TUESDAY && i < TUESDAY + 3 * DAY ? null : "-80";

    private ServedRecord record;

    @BeforeEach
    void serve(@TempDir Path dir) throws IOException {
        record = new ServedRecord(dir);
        record.change(BEFORE, "anna", Edit.put("rule", "f* above -15 for 20m", Map.of()));
    }

    @AfterEach
    void stop() {
        record.close();
    }

    private void probe(String id, String host, IntFunction<String> values) throws IOException {
        record.add(id, "2025-05-31T00:00:00Z", Duration.ofMinutes(5), 32 * DAY, values);
        record.change(BEFORE, host, Edit.put("alarm.sensor", id, Map.of("host", host)));
    }

    /** An alarm that is over; acknowledged 40 minutes after it began, unless nobody is named. */
    private void alarm(Map<String, String> source, String since, Duration lasted, String by) {
        Map<String, String> fields = new HashMap<>(source);
        String id = source.get("type") + since;
        fields.putAll(Map.of("alarm", id, "since", "" + Instant.parse(since).toEpochMilli(), "lasted", "" + lasted.toMillis()));
        record.change(since, "lab1", Edit.put("alarm.raised", id, fields));
        if (!by.isEmpty()) {
            record.change(Instant.parse(since).plusSeconds(2_400).toString(), by, Edit.put("alarm.ack", id, fields));
        }
        record.change(Instant.parse(since).plus(lasted).toString(), "lab1", Edit.put("alarm.cleared", id, fields));
    }

    private String page() throws IOException, UsageException {
        return record.run(new ReportCommand(), "--month", "2025-06");
    }

    private List<String> verdict() throws IOException, UsageException {
        return page().replaceAll("(?s).*<div class=\"verdict[ a-z]*\">(.*?)</div>.*", "$1").replaceAll("<[^>]*>", "").lines().toList();
    }

    @Test
    void sensorSilentForThreeDaysIsReportedAsNoDataInsteadOfWithinLimits() throws IOException, UsageException {
        probe("f1", "lab1", i -> "-80");
        probe("f2", "lab1", THREE_DAYS_SILENT);
        alarm(Map.of("type", "quiet", "sensor", "f2"), "2025-06-03T09:55:00Z", Duration.ofDays(3), "Ben");
        assertEquals(List.of(
                "f2 had no data on Tue 3 Jun from 10:00, for 3 days. The alarm was acknowledged by Ben on 3 Jun 10:35.",
                "f1 stayed within limits."), verdict());
        assertThat(page()).contains("<div class=\"verdict out\">");
    }

    @Test
    void sensorsOfAMissingHostShareOneLineThatNamesTheHost() throws IOException, UsageException {
        probe("f1", "lab2", THREE_DAYS_SILENT);
        probe("f2", "lab2", THREE_DAYS_SILENT);
        probe("f3", "lab3", i -> i == 20 * DAY + 1 || THREE_DAYS_SILENT.apply(i) == null ? null : "-80");
        alarm(Map.of("type", "host", "host", "lab2"), TUESDAY_TIME, Duration.ofDays(3), "");
        record.change("2025-08-01T00:00:00Z", "lab1", Edit.put("alarm.sensor", "f1", Map.of("host", "lab1")));
        assertEquals(List.of(
                "f1 and f2 had no data on Tue 3 Jun from 10:00, for 3 days, because host lab2 was missing. Nobody acknowledged the alarm.",
                "f3 had no data on Tue 3 Jun from 10:00, for 3 days. There was no alarm."), verdict());
    }

    /** Writes the only events of an alarm that a snooze held back, and that Ben acknowledged after 40 minutes. */
    private void suppressedAlarm(Map<String, String> source, String since) {
        suppressedAlarm(source, since, Instant.parse(since).plusSeconds(3_000).toString());
    }

    private void suppressedAlarm(Map<String, String> source, String since, String ackRemoved) {
        Map<String, String> fields = new HashMap<>(source);
        fields.putAll(Map.of("alarm", "held", "since", "" + Instant.parse(since).toEpochMilli(), "lasted", "2400000"));
        record.change(Instant.parse(since).plusSeconds(2_400).toString(), "Ben", Edit.put("alarm.ack", "held", fields));
        record.change(ackRemoved, "lab1", Edit.remove("alarm.ack", "held"));
    }

    @Test
    void suppressedAlarmOfAnEarlierMonthIsNotInTheReport() throws IOException, UsageException {
        probe("f1", "lab1", i -> i >= TUESDAY && i < TUESDAY + 24 ? "-5" : "-80");
        suppressedAlarm(Map.of("type", "limit", "sensor", "f1", "quantity", "temperature_c"), "2025-05-02T10:00:00Z");
        assertFalse(page().contains("Ben"), verdict()::toString);
    }

    @ParameterizedTest
    @CsvSource({"2025-05-31T20:00:00Z, 2025-06-01T04:00:00Z, true", "2025-05-02T10:00:00Z, 2025-05-02T18:00:00Z, false"})
    void excursionFromLastMonthShowsItsAcknowledgementButNotThatOfAnEarlierAlarm(String since, String ackRemoved, boolean isOwn)
            throws IOException, UsageException {
        probe("f1", "lab1", i -> i >= DAY - 48 && i < DAY + 48 ? "-5" : "-80");
        suppressedAlarm(Map.of("type", "limit", "sensor", "f1", "quantity", "temperature_c"), since, ackRemoved);
        assertEquals(isOwn, verdict().get(0).contains("acknowledged by Ben"), page());
        assertEquals(isOwn, page().contains("notification suppressed"), page());
    }

    @Test
    void lastMonthsAcknowledgementIsNotShownForAnExcursionAfterAnOutage() throws IOException, UsageException {
        probe("f1", "lab1", i -> i < TUESDAY ? null : "-5");
        suppressedAlarm(Map.of("type", "limit", "sensor", "f1", "quantity", "temperature_c"), "2025-05-02T10:00:00Z",
                "2025-06-03T10:01:00Z");
        assertFalse(page().contains("Ben"), page());
    }

    @Test
    void endedSuppressedAlarmIsReportedWithAMinimumDurationAndItsAcknowledgement() throws IOException, UsageException {
        probe("f2", "lab1", THREE_DAYS_SILENT);
        suppressedAlarm(Map.of("type", "quiet", "sensor", "f2"), "2025-06-03T09:55:00Z");
        assertTrue(page().contains("at least 40 min"), page());
        assertTrue(verdict().get(0).contains("acknowledged by Ben"), verdict()::toString);
    }

    @Test
    void reportedMinimumDurationOfASuppressedAlarmExtendsToItsLastAcknowledgement() throws IOException, UsageException {
        probe("f2", "lab1", THREE_DAYS_SILENT);
        suppressedAlarm(Map.of("type", "quiet", "sensor", "f2"), "2025-06-03T09:55:00Z");
        suppressedAlarm(Map.of("type", "quiet", "sensor", "f2"), "2025-06-03T10:10:00Z");
        assertTrue(page().contains("at least 55 min"), page());
    }

    @Test
    void suppressedHostAlarmIsCitedAsTheCauseOfAConcurrentGapButNotOfALaterGap() throws IOException, UsageException {
        probe("f1", "lab2", THREE_DAYS_SILENT);
        probe("f2", "lab2", i -> i >= 20 * DAY && i < 21 * DAY ? null : "-80");
        suppressedAlarm(Map.of("type", "host", "host", "lab2"), TUESDAY_TIME);
        assertEquals(List.of(true, false), verdict().stream().map(line -> line.contains("because host lab2")).toList());
    }

    @Test
    void lineForSensorsWithDifferentGapsGivesTheLongestAsAnUpperBound() throws IOException, UsageException {
        probe("f1", "lab2", THREE_DAYS_SILENT);
        probe("f2", "lab2", i -> i >= TUESDAY && i < TUESDAY + 12 ? null : "-80");
        alarm(Map.of("type", "host", "host", "lab2"), TUESDAY_TIME, Duration.ofDays(3), "");
        assertTrue(verdict().get(0).startsWith("f1 and f2 had no data on Tue 3 Jun from 10:00, for up to 3 days,"), verdict()::toString);
    }

    @ParameterizedTest
    @CsvSource({"2025-06-03T10:00:00Z, 1", "2025-06-04T10:00:00Z, 48"})
    void gapIsNotBlamedOnAHostThatReturnedEarlyOrFailedLater(String since, int hours) throws IOException, UsageException {
        probe("f1", "lab2", THREE_DAYS_SILENT);
        alarm(Map.of("type", "host", "host", "lab2"), since, Duration.ofHours(hours), "");
        assertFalse(verdict().get(0).contains("because"), verdict()::toString);
    }

    @Test
    void diskAlarmAndEarlierSilenceAlarmAreNotLinkedToAGap() throws IOException, UsageException {
        probe("f1", "lab2", THREE_DAYS_SILENT);
        alarm(Map.of("type", "quiet", "sensor", "f1"), "2025-06-01T10:00:00Z", Duration.ofHours(1), "Ben");
        alarm(Map.of("type", "disk", "host", "lab2"), TUESDAY_TIME, Duration.ofDays(3), "Anna");
        assertEquals(List.of("f1 had no data on Tue 3 Jun from 10:00, for 3 days. There was no alarm."), verdict());
    }

    @Test
    void sensorWithTheLongestGapIsListedFirst() throws IOException, UsageException {
        probe("f1", "lab1", i -> i >= TUESDAY && i < TUESDAY + 24 ? null : "-80");
        probe("f2", "lab1", THREE_DAYS_SILENT);
        assertEquals(List.of("f2", "f1"), verdict().stream().map(line -> line.split(" ")[0]).toList());
    }

    /** The limit is the rule's 20 minutes. Only 10 minutes of the pause lie in June. */
    @Test
    void longGapFromThePreviousMonthIsReportedAlthoughOnlyTenMinutesFallInThisMonth() throws IOException, UsageException {
        probe("f1", "lab1", i -> i >= DAY - 24 && i < DAY + 2 ? null : "-80");
        assertEquals(List.of("f1 had no data on Sun 1 Jun from 00:00, for 10 min. This gap began before the period. There was no alarm."),
                verdict());
    }

    @Test
    void reportedGapEndsWhenItsSensorIsHidden() throws IOException, UsageException {
        probe("f1", "lab1", i -> i < TUESDAY ? "-80" : null);
        probe("f2", "lab1", i -> i < TUESDAY ? "-80" : null);
        record.change("2025-06-03T10:05:00Z", "anna", Edit.put("hide", "f1", Map.of()));
        record.change("2025-06-04T10:00:00Z", "anna", Edit.put("hide", "f2", Map.of()));
        assertEquals(List.of("f2 had no data on Tue 3 Jun from 10:00, for 24 h. There was no alarm.",
                "f1 stayed within limits. f1 had gaps in the data. f1 and f2 had no limits for part of the period."), verdict());
    }

    @Test
    void noGapIsReportedForASensorThatStopsAfterItsRuleIsRemoved() throws IOException, UsageException {
        probe("f1", "lab1", i -> i < TUESDAY ? "-80" : null);
        record.change("2025-06-03T09:00:00Z", "anna", Edit.remove("rule", "f* above -15 for 20m"));
        assertFalse(String.join("\n", verdict()).contains("had no data"), verdict()::toString);
    }

    @Test
    void outageOfAllHostsIsReportedInOneLine() throws IOException, UsageException {
        probe("f1", "lab1", i -> (i >= TUESDAY && i < TUESDAY + 24) || i / 12 == 200 ? null : "-80");
        probe("f2", "lab2", i -> i >= TUESDAY && i < TUESDAY + 24 ? null : "-80");
        alarm(Map.of("type", "idle"), "2025-06-03T09:55:00Z", Duration.ofHours(2), "Anna");
        assertEquals(List.of("f1 and f2 had no data on Tue 3 Jun from 10:00, for 2 h, because the group recorded nothing."
                + " There were also other gaps longer than the allowed time without data."
                + " The alarm was acknowledged by Anna on 3 Jun 10:35."), verdict());
    }

    @Test
    void gapsThatWouldRaiseNoAlarmGetNoVerdictLineOfTheirOwn() throws IOException, UsageException {
        probe("f-radio", "lab1", i -> (i % DAY > 100 && i % DAY < 108) || (i > 5 * DAY + 200 && i < 5 * DAY + 210) ? null : "-80");
        record.add("f-radio", "2025-05-24T00:00:00Z", Duration.ofMinutes(5), 7 * DAY, i -> i % DAY > 100 && i % DAY < 108 ? null : "-80");
        probe("f-new", "lab1", i -> i < 10 * DAY ? null : "-80");
        probe("neighbour", "lab1", THREE_DAYS_SILENT);
        assertEquals(List.of("The readings of f-new and f-radio stayed within their limits. f-new has been recorded since 10 Jun 00:00."
                + " f-radio and neighbour had gaps in the data. neighbour had no limits."), verdict());
    }

    @Test
    void sensorSilentForMonthsIsReportedAsNoDataIfItHasASilenceRule() throws IOException, UsageException {
        record.add("cellar", "2025-01-01T00:00:00Z", Duration.ofMinutes(5), DAY, i -> "12");
        record.change("2025-01-01T00:00:00Z", "anna", Edit.put("rule", "cellar silent", Map.of()));
        assertEquals("cellar had no data on Sun 1 Jun from 00:00, for 30 days. This gap began before the period, and was still going on"
                + " at its end. There was no alarm.", verdict().get(0));
    }

    @Test
    void movingAProbeToAnotherSensorIsNotReportedAsAGap() throws IOException, UsageException {
        record.change(BEFORE, "anna", Edit.put("name", "p", Map.of("name", "f-old")));
        probe("p", "lab1", i -> i == TUESDAY ? null : "-80");
        probe("q", "lab1", i -> i < 20 * DAY ? null : "-80");
        record.change("2025-06-03T10:02:00Z", "anna", Edit.put("name", "p", Map.of("name", "f-new")),
                Edit.put("name", "q", Map.of("name", "f-old")));
        record.change("2025-06-03T10:03:00Z", "anna", Edit.remove("name", "q"));
        assertFalse(String.join("\n", verdict()).contains("had no data"), verdict()::toString);
    }

    @Test
    void excursionLineShowsTheFirstAcknowledgementAndCountsUnacknowledgedAlarms() throws IOException, UsageException {
        probe("f1", "lab1", i -> i >= TUESDAY && i < TUESDAY + 60 ? "-4" : "-20");
        Map<String, String> limit = Map.of("type", "limit", "sensor", "f1", "quantity", "temperature_c");
        alarm(limit, TUESDAY_TIME, Duration.ofHours(2), "<Anna>");
        String thaw = "f1 was out of range on Tue 3 Jun from 10:00, for 5 h; the peak was -4 °C."
                + " The alarm was acknowledged by &lt;Anna&gt; on 3 Jun 10:40";
        assertEquals(List.of(thaw + "."), verdict());
        alarm(limit, "2025-06-03T12:00:00Z", Duration.ofHours(3), "");
        assertEquals(List.of(thaw + "; nobody acknowledged 1 other related alarm."), verdict());
        alarm(limit, "2025-06-03T13:00:00Z", Duration.ofHours(1), "Ben");
        assertTrue(verdict().get(0).startsWith(thaw), "the first acknowledgement counts: " + verdict());
    }

    @Test
    void excursionBeforeTheFirstRuleIsExplainedAsHavingNoRuleYet() throws IOException, UsageException {
        probe("attic", "lab1", i -> i == TUESDAY ? "35" : "20");
        record.change("2025-06-20T00:00:00Z", "Ben", Edit.put("rule", "attic above 30", Map.of()));
        assertThat(verdict().get(0)).endsWith("the peak was 35 °C. No rule existed yet, so there was no alarm.");
        assertThat(page()).contains(">none (before the first rule)<");
    }

    @Test
    void excursionStillOpenWhenTheFirstRuleIsAddedOmitsTheNoRuleYetRemark() throws IOException, UsageException {
        probe("attic", "lab1", i -> i >= TUESDAY && i < TUESDAY + 60 ? "35" : "20");
        record.change("2025-06-03T11:00:00Z", "Ben", Edit.put("rule", "attic above 30", Map.of()));
        assertTrue(verdict().get(0).endsWith("the peak was 35 °C. There was no alarm."), verdict()::toString);
    }

    @Test
    void briefExcursionOpenAtMonthEndIsReportedAsNotBackWithinLimits() throws IOException, UsageException {
        probe("f1", "lab1", i -> i == 31 * DAY - 1 ? "-4" : "-20");
        assertEquals(List.of("f1 had not come back within limits by the last reading."), verdict());
    }

    @Test
    void switchIsReportedAsAStateWithOnAndOffDurations() throws IOException, UsageException {
        record.fourth = "on";
        probe("mains", "lab1", i -> i == TUESDAY ? ",,,0" : ",,,1");
        record.change(BEFORE, "anna", Edit.put("rule", "mains on below 1", Map.of()));
        assertEquals(List.of("mains was off on Tue 3 Jun from 10:00, for 5 min. There was no alarm."), verdict());
        assertThat(page()).contains("<bdi>mains</bdi>: state</h2>");
        assertThat(page()).matches("(?s).*>on for \\d+ days[^,]*, off for 5 min<.*");
    }

    @Test
    void firstRuleIsListedAfterTheSensorSectionsAndTheHeaderShowsTheVersion() throws IOException, UsageException {
        probe("attic", "lab1", i -> "20");
        record.change("2025-06-01T00:05:00Z", "Ben", Edit.put("rule", "attic above 30", Map.of()));
        String page = page();
        assertThat(page).doesNotContain("Limit changes");
        assertTrue(page.indexOf("none; the first rule applies retroactively") > page.lastIndexOf("</section>"));
        assertThat(page).contains("with Sensornet " + ThisRelease.version() + ".</p></header>");
    }

    @Test
    void unnamedNeverMonitoredBluetoothThermometersAreCountedButNotListed() throws IOException, UsageException {
        probe("f1", "lab1", i -> "-80");
        probe("ble-d00000000001", "lab1", THREE_DAYS_SILENT);
        probe("ble-d00000000002", "lab1", i -> "21");
        probe("ble-d00000000003", "lab1", i -> "4");
        record.change(BEFORE, "anna", Edit.put("rule", "ble-d00000000003 above 8", Map.of()));
        record.change("2025-08-01T00:00:00Z", "anna", Edit.remove("rule", "ble-d00000000003 above 8"));
        assertEquals(List.of("The readings of ble-d00000000003 and f1 stayed within their limits."
                + " Not checked: 2 Bluetooth thermometers with no name or alarm rule."), verdict());
    }
}
