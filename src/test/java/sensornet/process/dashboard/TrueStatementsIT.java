package sensornet.process.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Checks that the dashboard's texts are true, on a phone in another time zone than its host. */
class TrueStatementsIT {
    private static final String FREEZER = "[data-sensor=freezer]";
    private static final String HOST_TIME = "since (\\d+ \\w+ (\\d+ )?)?\\d\\d:\\d\\d America.New_York";

    @RegisterExtension
    final Peers peers = new Peers();

    private PeerProcess host;
    private Browser phone;

    @BeforeEach
    void openTheDashboardInTokyo() throws IOException {
        phone = new Browser(390, 844);
        phone.size(390, 844, true);
        phone.timeZone("Asia/Tokyo");
        host = startInNewYork("lab1");
        Peers.awaitOneGroup(List.of(host));
        feedAt(Instant.now().minus(Duration.ofDays(8)), -20);
        feedAt(Instant.now(), -20);
        Await.until("the freezer is known", () -> peers.ask(host, "alarm", "add", "freezer above -15").code() == 0);
        phone.open(peers.ask(host, "link", "--change").out().lines().findFirst().orElseThrow());
        phone.awaitText(FREEZER + ".within", "freezer");
    }

    @AfterEach
    void closeBrowser() throws IOException {
        if (phone != null) {
            phone.close();
            assertThat(phone.errors()).noneMatch(error -> error.contains("Runtime.exceptionThrown"));
        }
    }

    @Test
    void chartOmitsAThawThatEndedJustBeforeItsRange() throws IOException {
        Instant from = Instant.parse("2025-03-01T10:20:07Z");
        feedAt(from.minusSeconds(1), 12);
        feedAt(from.plusSeconds(1), -22);
        feedAt(from.plus(Duration.ofDays(3)), -21);
        phone.evaluate("import('./common/state.js').then(state => state.go('sensor', {sensor: 'freezer', from: %d, to: %d}))"
                .formatted(from.toEpochMilli(), from.plus(Duration.ofDays(7)).toEpochMilli()));
        phone.awaitText(".stats", "Maximum-21.0");
        phone.awaitText(".legend small", "^-22.0 to -21.0");
        pictures("chart");
    }

    @Test
    void movedProbeShowsNoFiguresOfItsFormerFreezer() {
        assertEquals(0, peers.ask(host, "name", "freezer", "Freezer 3").code());
        Instant to = Instant.now().minus(Duration.ofDays(7));
        phone.evaluate("import('./common/state.js').then(state => state.go('sensor', {sensor: 'freezer', from: %d, to: %d}))"
                .formatted(to.minus(Duration.ofDays(2)).toEpochMilli(), to.toEpochMilli()));
        phone.awaitText(".stats", "Maximum-20.0");
        assertEquals(0, peers.ask(host, "name", "Freezer 3", "Freezer 9", "--from-now").code());
        phone.await("no figures are shown", "![...document.querySelectorAll('.stats, .legend small')].some(e => /-20/.test(e.innerText))");
    }

    @Test
    void downloadDialogNamesBothDays() throws IOException {
        showAWeek();
        phone.press("#chart-menu", "Download a table");
        phone.awaitText("dialog .about", "^From .*\\d\\d:\\d\\d to .*\\d \\w+.*, \\d\\d:\\d\\d\\. ");
        pictures("download");
    }

    @Test
    void laterLeavesALiveRangeAsItIs() {
        showAWeek();
        phone.press("#chart-menu", "Later");
        assertThat((String) phone.evaluate("location.hash")).doesNotContain("from=");
    }

    @Test
    void refusedPeriodIsAcceptedAfterItsStartIsCorrected() {
        showAWeek();
        phone.evaluate("document.getElementById('chart-menu').open = true");
        type("to", "2025-03-02T00:00");
        type("from", "2025-03-05T00:00");
        phone.press("#pick", "Show");
        type("from", "2025-03-01T00:00");
        phone.press("#pick", "Show");
        phone.awaitText("#times", "^1 Mar 2025, 00:00 to Sun,? 2 Mar, 00:00");
    }

    @Test
    void withoutAnAnswerAgesCountOnAndTheAlarmKeepsItsSentence() throws IOException {
        feedAt(Instant.now(), 5);
        phone.awaitText("#head", "^Alarm: freezer is at 5.0");
        host.kill9();
        phone.awaitText("#head", "^No current values");
        String age = "parseInt(document.querySelector('" + FREEZER + " .age').textContent)";
        phone.await("the age counts on", age + " > " + phone.evaluate(age) + " + 2");
        phone.awaitText("#health", "Alarm: freezer is at 5.0 °C, above -15.0");
        phone.awaitText("#done .warning", "^The values are out of date");
        pictures("no-answer");
    }

    @Test
    void warningOfOldValuesSkipsABriefOutageAndEndsWithALongOne() {
        String warnings = "document.querySelectorAll('#done .warning').length";
        phone.evaluate("window.real = {now: Date.now, fetch, time: Date.now()}");
        phone.evaluate("Date.now = () => real.time; fetch = () => Promise.reject(new TypeError('offline'))");
        phone.awaitText("#head", "^No current values");
        assertEquals(0L, phone.evaluate(warnings));
        phone.evaluate("real.time += 60_000");
        phone.awaitText("#done .warning", "^The values are out of date");
        phone.evaluate("Date.now = real.now; fetch = real.fetch");
        phone.await("the warning is gone", warnings + " === 0");
    }

    @Test
    void returningAlarmIsNotCalledSnoozedAndSaysWhenPeopleAreNotified() throws IOException {
        feedAt(Instant.now(), -14);
        phone.press("#alarms", "Snooze");
        phone.press("dialog", "Snooze");
        phone.awaitText("#alarms .handling", "^Snoozed until");
        Await.until("the alarm has ended", () -> {
            feedAt(Instant.now(), -20);
            return PeerHttp.get(host, "/alarms").contains("\"alarms\":[]");
        });
        phone.awaitText("#head", "within its limits");
        assertThat(PeerHttp.get(host, "/findings")).doesNotContain("snoozed");

        feedAt(Instant.now(), -14);
        phone.awaitText("#alarms .who", "^Nobody has been notified yet. Notifications start at .*\\d\\d:\\d\\d");
        assertThat((String) phone.evaluate("document.getElementById('health').textContent")).doesNotContain("snoozed");
        pictures("held");
    }

    @Test
    void sentencesOfTheHostsNameTheirTimeZone() throws IOException {
        PeerProcess other = startInNewYork("lab2");
        Peers.awaitOneGroup(List.of(host, other));
        assertEquals(0, peers.ask(host, "alarm", "add", "host lab2 missing for 1s").code());
        other.kill9();
        phone.awaitText("#head", "^Alarm: Host lab2 has been missing " + HOST_TIME);
        phone.press("#alarms", "Acknowledge");
        phone.fill("author", "Anna");
        phone.press("dialog .buttons", "Acknowledge");
        phone.awaitText("#done", "^Acknowledged: .*" + HOST_TIME);
        phone.view("Logbook");
        phone.awaitText("#story [data-kind=\"alarm.raised\"]", HOST_TIME);
        phone.awaitText("#story [data-kind=\"alarm.ack\"]", HOST_TIME);
        pictures("zones");
        assertThat(PeerHttp.get(host, "/logbook?kind=alarm.raised")).contains("\"zone\":\"America/New_York\"");
        assertThat(PeerHttp.get(host, "/alarms/history")).contains("\"time_zone\":\"America/New_York\"");
    }

    @Test
    void stateIsNotContradictedByTheLineBelowIt() throws IOException {
        host.feed(List.of("{\"sensor\":\"floor\",\"wet\":1}", "{\"sensor\":\"mains\",\"power_on\":0}"));
        phone.awaitText("[data-sensor=mains] .more", "^Power off$");
        assertEquals(0, peers.ask(host, "alarm", "add", "floor wet above 0 for 1h").code());
        phone.awaitText("[data-sensor=floor] .limits", "^Should be dry$");
        pictures("tiles");
        phone.press("#tools", "List");
        phone.awaitText("#list [data-sensor=floor]", "Wetshould be dry");
        pictures("list");
    }

    @Test
    void typedRuleSurvivesAChangeOfAField() throws IOException {
        choose("Change the limit");
        phone.fill("rule", "freezer above -15 to siren");
        phone.fill("high", "");
        phone.fill("high", "-12");
        assertEquals("freezer above -12 to siren", valueOf("rule"));
        phone.fill("rule", "free* above -12 to siren");
        phone.fill("high", "-10");
        assertEquals("free* above -12 to siren", valueOf("rule"));
        assertThat((String) phone.evaluate("document.querySelector('dialog').innerText")).contains("The rule that you typed below applies");
        pictures("typed-rule");
        phone.fill("rule", "");
        phone.fill("high", "-11");
        assertEquals("freezer above -11", valueOf("rule"));
    }

    @Test
    void undoOfARemovedRuleAnswersInTheGroupsUnit() {
        assertEquals(0, peers.ask(host, "set", "unit", "F").code());
        phone.evaluate("location.reload()");
        phone.awaitText(FREEZER + " .limits", "5 °F");
        choose("Change the limit");
        phone.press("dialog", "Remove the rule");
        phone.press("dialog .buttons", "Remove");
        phone.press("#done", "Undo");
        phone.awaitText("#done .confirmation", "^Alarm when freezer is above 5 °F");
    }

    @Test
    void suggestedLimitIsConfirmedInTheGroupsUnit() {
        assertEquals(0, peers.ask(host, "set", "unit", "F").code());
        for (int hours = 72; hours >= 0; hours--) {
            feedAt("fridge", Instant.now().minus(Duration.ofHours(hours)), 4 + hours % 2);
        }
        phone.evaluate("location.reload()");
        phone.awaitText("[data-sensor=fridge] .age", " s ago");
        phone.press("[data-sensor=fridge]", "Set a limit");
        phone.press("dialog", "Use this");
        phone.awaitText("#done .confirmation", "^Alarm when fridge is below 3\\d °F or above 4\\d °F");
    }

    @Test
    void undoOfASecondSnoozeRestoresTheFirst() {
        assertEquals(0, peers.ask(host, "alarm", "snooze", "freezer", "8h", "--comment", "defrost", "--until-recovered").code());
        phone.awaitText(FREEZER + " .snoozed", "^defrost");
        snoozeAndUndo("in maintenance");
        assertThat(PeerHttp.get(host, "/alarms")).contains("\"comment\":\"defrost\",\"until_recovered\":true");

        assertEquals(0, peers.ask(host, "alarm", "snooze", "freezer", "7d").code());
        phone.awaitText(FREEZER + " .snoozed", "^Snoozed");
        snoozeAndUndo("snoozed");
        String until = PeerHttp.get(host, "/alarms").replaceFirst("(?s).*\"snoozes\":.*?\"until\":\"(.*?)\".*", "$1");
        assertThat(Instant.parse(until)).isAfter(Instant.now().plus(Duration.ofDays(6)));
    }

    @Test
    void nameOfSpacesIsRefused() {
        phone.press("#tools", "Daily check");
        phone.fill("author", "   ");
        phone.press("dialog", "Checked");
        assertEquals(true, phone.evaluate("document.querySelector('dialog[open] [name=author]').validity.valueMissing"));
    }

    @Test
    void wallNamesTheHostOfTheSecondFailover() {
        PeerProcess second = startInNewYork("lab2");
        Peers.awaitOneGroup(List.of(host, second));
        phone.open("http://" + host.httpAddress() + "/?wall#left=lab0");
        phone.awaitText("#done", "^lab0 stopped answering");
        Await.until("the wall knows the other host",
                () -> phone.evaluate("import('./common/move.js').then(move => move.canMove())").equals(true));
        host.kill9();
        phone.awaitText("#done", "^lab1 stopped answering. The dashboard has switched to lab2");
    }

    @Test
    void tabsStayApartAndVisibleWithLargeText() throws IOException {
        String tabs = "[...document.querySelectorAll('#views a')]";
        assertEquals(1L, phone.evaluate("new Set(" + tabs + ".map(tab => tab.offsetTop)).size"));
        phone.evaluate("document.documentElement.style.fontSize = '200%'");
        assertEquals(true, phone.evaluate(tabs + ".every(tab => tab.getBoundingClientRect().right <= 390)"));
        pictures("large-text");
    }

    private PeerProcess startInNewYork(String id) {
        Stream<String> options = Stream.of("--sensor", "stdin", "--notify", "siren=run:true", "--broadcast-port",
                Integer.toString(peers.broadcastPort()));
        return peers.startAt(peers.dir().resolve("data"), id, PeerProcess.Launch.with("-Duser.timezone=America/New_York"),
                Stream.concat(Peers.QUICK.stream(), options).toList());
    }

    private void feedAt(Instant time, int temperature) {
        feedAt("freezer", time, temperature);
    }

    private void feedAt(String sensor, Instant time, int temperature) {
        try {
            host.feed(List.of("DATA|" + sensor + "|" + time + "|" + temperature + "||"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void showAWeek() {
        phone.view("Charts");
        phone.press("#ranges", "7 d");
        phone.await("a week is drawn", "document.querySelector('[data-range=\"7d\"][aria-pressed=true]') !== null");
    }

    private void choose(String job) {
        phone.press(FREEZER, "⋯");
        phone.press("dialog", job);
    }

    private void snoozeAndUndo(String restored) {
        choose("Snooze");
        phone.press("dialog .buttons", "Snooze");
        phone.press("#done", "Undo");
        phone.awaitText("#done .confirmation", "^freezer is " + restored + " until .*, as before");
    }

    private void type(String id, String text) {
        phone.evaluate("Object.assign(document.getElementById('%s'), {value: '%s'}).dispatchEvent(new Event('input', {bubbles: true}))"
                .formatted(id, text));
    }

    private Object valueOf(String field) {
        return phone.evaluate("document.querySelector('dialog [name=" + field + "]').value");
    }

    private void pictures(String name) throws IOException {
        for (int width : List.of(1440, 390)) {
            phone.size(width, 844, width == 390);
            phone.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
            phone.screenshot(Path.of("target", "screenshots", "true-" + name + "-" + width + ".png"));
        }
    }
}
