package sensornet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.FullTier;
import sensornet.cli.common.UsageException;
import sensornet.replication.logbook.Edit;

/** What the verdict says of a snooze. The freezer is warm on 2 June from 10:00 to 16:00, and has no data on 3 June from 10:00 to 12:00. */
@FullTier
class SnoozedReportTest {
    private static final String WARM = "the peak was 15 °C. ";

    private ServedRecord record;

    @BeforeEach
    void serve(@TempDir Path dir) throws IOException {
        record = new ServedRecord(dir);
        record.add("a", "2025-06-01T00:00:00Z", Duration.ofMinutes(10), 4 * 144, SnoozedReportTest::value);
        record.command("2025-05-01T00:00:00Z", desk -> desk.name("a", "Freezer"));
        record.change("2025-05-01T00:00:00Z", "anna", Edit.put("rule", "a above -15", Map.of()));
    }

    private static String value(int row) {
        if (row >= 348 && row < 360) {
            return null;
        }
        return row >= 204 && row < 240 ? "15" : "-20";
    }

    @AfterEach
    void stop() {
        record.close();
    }

    private void snooze(String time, String author, String key, int hours, String comment) {
        record.change("2025-06-" + time + ":00Z", author,
                Edit.put("alarm.snooze", key, Map.of("length", "" + Duration.ofHours(hours).toMillis(), "comment", comment)));
    }

    private void note(String time, String text) throws IOException {
        long begin = Instant.parse("2025-06-02T09:00:00Z").toEpochMilli();
        Instant written = Instant.parse("2025-06-" + time + ":00Z");
        record.command(written.toString(), desk -> desk.note("a", text, begin, null, false, written.toEpochMilli()));
    }

    private String report() throws IOException, UsageException {
        return record.run(new ReportCommand(), "--from", "2025-06-01", "--to", "2025-06-04").replaceAll("</?bdi>", "");
    }

    private String verdictAfter(String words) throws IOException, UsageException {
        String report = report();
        int at = report.indexOf(words) + words.length();
        return report.substring(at, report.indexOf("</p>", at));
    }

    @Test
    void verdictShowsTheSnoozesAuthorAndCommentBesideTheFullExcursion() throws IOException, UsageException {
        assertEquals("There was no alarm.", verdictAfter(WARM));
        snooze("02T09:00", "bert", "a", 24, "<b>defrost");
        record.change("2025-06-02T16:05:00Z", "", Edit.remove("alarm.snooze", "a"));
        assertEquals("6 h; " + WARM + "Its alarms were snoozed by bert (“&lt;b&gt;defrost”) for all of that time.",
                verdictAfter("from 10:00, for "));
        assertTrue(report().contains("bert: “&lt;b&gt;defrost”"), "in the table of snoozes");
    }

    @Test
    void verdictShowsHowMuchOfAnExcursionTheSnoozesDidNotCover() throws IOException, UsageException {
        snooze("02T11:00", "bert", "a", 2, "");
        snooze("02T12:00", "carl", "Free*", 2, "service");
        assertEquals("Its alarms were snoozed by bert and carl (“service”) for 3 h of that time. There was no alarm in the"
                + " remaining 3 h, which"
                + " the snooze did not cover.", verdictAfter(WARM));
        assertThat(report()).contains("none (partly snoozed)");
    }

    @Test
    void snoozeThatEndsAsAnExcursionBeginsIsNotCitedInTheVerdict() throws IOException, UsageException {
        snooze("02T09:00", "bert", "a", 24, "Cleaning the shelves");
        record.change("2025-06-02T10:00:02Z", "", Edit.remove("alarm.snooze", "a"));
        assertEquals("There was no alarm.", verdictAfter(WARM));
    }

    @Test
    void laterSnoozeOrRenameDoesNotMarkAPastExcursionAsSnoozed() throws IOException, UsageException {
        snooze("02T09:00", "bert", "Old*", 48, "service");
        snooze("02T16:00", "bert", "a", 1, "it was a defrost");
        record.command("2025-06-02T17:00:00Z", desk -> desk.name("a", "Old freezer"));
        assertEquals("There was no alarm.", verdictAfter(WARM));
    }

    @Test
    void noteWrittenDuringASnoozeWithoutACommentIsShownAsItsReason() throws IOException, UsageException {
        snooze("02T09:00", "anna", "a", 8, "");
        note("03T09:00", "made up later");
        assertEquals("Its alarms were snoozed by anna for all of that time.", verdictAfter(WARM));
        note("02T09:01", "defrost");
        assertEquals("Its alarms were snoozed by anna (“defrost”) for all of that time.", verdictAfter(WARM));
    }

    @Test
    void verdictCitesTheSnoozeThatCoversADataGap() throws IOException, UsageException {
        snooze("03T09:00", "bert", "a", 4, "new cable");
        assertThat(verdictAfter("had no data")).endsWith(". Its alarms were snoozed by bert (“new cable”) for all of that time.");
    }

    @Test
    void noteWrittenOnAnotherDayIsNotShownAsTheSnoozesReason() throws IOException, UsageException {
        snooze("01T09:00", "anna", "a", 7 * 24, "");
        note("01T20:00", "new samples in");
        note("07T09:00", "planned defrost");
        assertEquals("Its alarms were snoozed by anna for all of that time.", verdictAfter(WARM));
    }
}
