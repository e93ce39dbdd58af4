package sensornet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.base.Counters;
import sensornet.base.json.JsonReader;
import sensornet.cli.PeerCommand;
import sensornet.client.HttpText;
import sensornet.domain.health.HostReports;
import sensornet.http.HttpFront;
import sensornet.http.LogbookHandler;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.Notices;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

/** The route and the command together. */
class LogbookCommandTest {
    private final Logbook logbook = new MemoryLogbooks(() -> 1_767_236_400_000L).host("attic");
    private HttpFront front;

    @BeforeEach
    void serve() throws IOException {
        front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters());
        front.serve(LogbookHandler.PATH, new LogbookHandler(logbook));
        front.start();
    }

    @AfterEach
    void stop() {
        front.close();
    }

    private String get(String query) throws IOException {
        return new HttpText(null).get(front.address(), "/logbook" + query, 30_000, 1 << 20);
    }

    private static String print(String answer, boolean json) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        LogbookCommand.print(new ByteArrayInputStream(answer.getBytes(UTF_8)), json, ZoneId.of("Europe/Berlin"),
                new BookkeepingFilter(), new PrintStream(out, true, UTF_8));
        return out.toString(UTF_8);
    }

    private void threeEvents() {
        logbook.append("anna@lab", Edit.put("name", "s1", Map.of("name", "Freezer 1", "room", "2.14")));
        logbook.append("", new Edit(Edit.Action.LOG, "alarm", "x", Map.of(Edit.SUMMARY, "Freezer 1 is at -12.5 °C", "value", "-12.5")));
        logbook.append("anna@lab", Edit.remove("name", "s1"));
    }

    @Test
    void putLogAndRemoveEventsArePrintedAsOneLineEach() throws IOException {
        threeEvents();
        assertEquals("""
                2026-01-01 04:00:00+01:00  anna@lab          name            s1: name "Freezer 1", room "2.14"
                2026-01-01 04:00:00+01:00  attic             alarm           Freezer 1 is at -12.5 °C
                2026-01-01 04:00:00+01:00  anna@lab          name            s1 removed
                """, print(get(""), false));
    }

    @Test
    void textOutputOmitsDuplicateAlarmAndFailureEventsButJsonKeepsAll() throws IOException {
        Notice raised = new Notice("x", Notice.State.RAISED, 0, "f above 1", "f", "", null, 0, "f is at 2", "");
        logbook.append("", raised.edit());
        logbook.append("", Edit.put("alarm.raised", "x", Map.of(Edit.SUMMARY, "f is at 2")));
        for (String problem : List.of("on a, 503", "on b, 503", "on a, 503", "on b, 503", "", "on a, 503")) {
            logbook.append("", Edit.put("sender", "ops", Map.of("problem", problem, Edit.SUMMARY, "ops: " + problem)));
        }
        logbook.append("", Edit.remove("alarm.raised", "x"));
        logbook.append("", Edit.remove(Notice.KIND, raised.key()));
        logbook.append("", Edit.remove(Notice.KIND, "y", Map.of(Edit.SUMMARY, "given up")));
        logbook.append("", Notices.test("t", 0, "a test").edit());
        assertEquals(List.of("f is at 2", "ops: on a, 503", "ops: on b, 503", "ops: ", "ops: on a, 503", "given up", "a test"),
                print(get(""), false).lines().map(line -> line.substring(61)).toList());
        assertEquals(12, ((List<?>) JsonReader.read(print(get(""), true))).size());
    }

    @Test
    void jsonOutputIsOneArrayEvenWhenEmptyOrFiltered() throws IOException {
        assertEquals(List.of(), JsonReader.read(print(get(""), true)));
        threeEvents();
        assertEquals(3, ((List<?>) JsonReader.read(print(get(""), true))).size());
        assertEquals(2, ((List<?>) JsonReader.read(get("?last=2"))).size());
        assertEquals(List.of(Map.of("id", "1-3", "time", "2026-01-01T03:00:00Z", "host", "attic", "author", "anna@lab", "action", "remove",
                "kind", "name", "key", "s1", "fields", Map.of())), JsonReader.read(get("?kind=name&last=1")));
        assertThat(assertThrows(IOException.class, () -> get("?last=501")).getMessage()).contains("at most 500");
    }

    @Test
    void controlCharactersAndNewlinesInAnEventAreEscaped() throws IOException {
        String odd = "a\n]\n\u001b[2J\u009b\u202e\r%s";
        logbook.append(odd, Edit.put("note", odd, Map.of("text", odd)));
        assertEquals(1, print(get(""), false).lines().count());
        assertThat(print(get(""), false) + print(get(""), true)).doesNotMatch("(?s).*[\u001b\u009b\u202e\r].*");
        assertEquals(odd, ((Map<?, ?>) ((List<?>) JsonReader.read(print(get(""), true))).get(0)).get("key"));
    }

    @Test
    void truncatedOrNonLogbookResponseIsAnError() throws IOException {
        threeEvents();
        String cut = get("").replace("]\n", "");
        assertThat(assertThrows(IOException.class, () -> print(cut, true)).getMessage()).contains("incomplete");
        assertThat(assertThrows(IOException.class, () -> print("<html>\n", false)).getMessage()).contains("not a logbook");
    }

    @Test
    void textOutputHidesHostReportsAndRepeatedPingFailures() throws IOException {
        logbook.append("", Edit.put(HostReports.KIND, "attic", Map.of(Edit.SUMMARY, "a report")));
        for (String problem : List.of("503", "503", "", "503")) {
            logbook.append("", Edit.put("notify.ping", "ops", Map.of("problem", problem, Edit.SUMMARY, "ops: " + problem)));
        }
        assertEquals(List.of("ops: 503", "ops: 503"), print(get(""), false).lines().map(line -> line.substring(61)).toList());
    }

    @Test
    void unicodeLineSeparatorsAndBidiControlCharactersAreEscaped() {
        assertEquals("\\u2028\\u2029\\u202a\\u2066\\u2069\u202f\u206a", LogbookText.escaped("\u2028\u2029\u202a\u2066\u2069\u202f\u206a"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --kind=rule   | The logbook has no event of that kind.
            --last=5      | The latest events are all hidden (internal events or repeated failures): give a larger --last.
            --format=text | The logbook is empty.
            """)
    void emptyResultPrintsAnExplanation(String option, String why) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        new PeerCommand(config -> 0, out, out).execute(List.of("logbook", option, "--peer", front.address()), Map.of());
        assertEquals(why, bytes.toString(UTF_8).strip());
    }
}
