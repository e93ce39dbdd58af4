package sensornet.process.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.monitor.notify.StandIn;
import sensornet.process.Await;
import sensornet.process.Browser;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** Uses the dashboard's dialogs on a phone of 390 by 844 pixels. */
class DialogsIT {
    private static final String DIALOG = "document.querySelector('dialog')";
    private static final String FREEZER = "[data-sensor=freezer1]";

    @RegisterExtension
    final Peers peers = new Peers();

    private final List<String> tooLarge = new ArrayList<>();
    private StandIn ntfy;
    private PeerProcess host;
    private Browser browser;

    @BeforeEach
    void openTheDashboard() throws IOException {
        browser = new Browser(390, 844);
        browser.size(390, 844, true);
        ntfy = new StandIn();
        host = peers.start("lab1", "--keep-data", "--notify", "maria=ntfy://" + ntfy.address() + "/lab");
        Peers.awaitOneGroup(List.of(host));
        for (String sensor : List.of("freezer1", "freezer2", "spare")) {
            feed(sensor, -20);
        }
        host.feed(List.of("{\"sensor\":\"logger\",\"temperature\":21,\"probe_temperature_c\":-20}", "{\"sensor\":\"floor\",\"wet\":0}"));
        Await.until("the sensors are known", () -> peers.ask(host, "alarm", "add", "freezer* above -15").code() == 0);
        String token = peers.ask(host, "link", "--change").out().replaceFirst("(?s).*(#change=\\S+).*", "$1");
        browser.open("http://" + host.httpAddress() + "/" + token);
        browser.awaitText(FREEZER + ".within", "freezer1");
    }

    @AfterEach
    void closeAndReportOversizedDialogs() throws IOException {
        if (browser != null) {
            browser.close();
            ntfy.close();
            assertEquals(List.of(), tooLarge);
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void sensorDialogsFitWithoutScrolling() throws IOException {
        browser.press(FREEZER, "⋯");
        assertSoftlyThatDialogFits("Menu");
        for (String job : List.of("Snooze", "Add a note", "What to do", "Rename", "Add a rule", "Suggest a limit", "Place", "Calibrate",
                "Hide", "Retire", "Change the limit")) {
            choose(FREEZER, job);
            assertSoftlyThatDialogFits(job);
        }
        browser.fill("scope", "freezer1");
        browser.fill("appliance", "defrosting");
        assertSoftlyThatDialogFits("One sensor of a pattern");
        browser.press("dialog", "Remove the rule");
        assertSoftlyThatDialogFits("Remove the rule");
        choose("[data-sensor=logger]", "Set a limit");
        browser.fill("appliance", "defrosting");
        assertSoftlyThatDialogFits("Two temperatures");
        feed("freezer1", 5);
        browser.press("#alarms", "Acknowledge");
        assertSoftlyThatDialogFits("Acknowledge");
    }

    @Test
    void groupDialogsFitWithoutScrolling() throws IOException {
        browser.view("Charts");
        browser.await("a chart is drawn", "document.querySelector('#history canvas') !== null");
        browser.press("#charted", "Add a sensor");
        assertSoftlyThatDialogFits("Add to the charts");
        for (String id : List.of("save-table", "report", "settings", "share", "other-device", "home-screen", "check", "add-summary", "test",
                "lock")) {
            click(id);
            assertSoftlyThatDialogFits(id);
        }
        browser.press("dialog", "Stop");
        browser.view("Sensors");
        choose(FREEZER, "Start maintenance");
        assertSoftlyThatDialogFits("Read-only");
    }

    @Test
    void choosingAnApplianceTypePrefillsEditableLimitsAndAlarmDelay() {
        choose("[data-sensor=spare]", "Set a limit");
        assertRuleAfter("high", "-10", "spare above -10 for 20m");
        assertEquals("", valueOf("appliance"));
        assertRuleAfter("appliance", "fridge", "spare outside 2..8 for 30m");
        assertRuleAfter("appliance", "defrosting", "spare above -15 for 90m");
        assertThat(visibleText()).contains("70 minutes later");
        assertRuleAfter("appliance", "freezer", "spare above -15 for 20m");
        assertThat(visibleText()).doesNotContain("70 minutes later");
        assertRuleAfter("delay", "300", "spare above -15 for 5m");

        browser.press("#degrees", "°F");
        browser.awaitText(FREEZER, "°F");
        choose("[data-sensor=spare]", "Set a limit");
        assertRuleAfter("appliance", "fridge", "spare outside 35.6F..46.4F for 30m");
        assertRuleAfter("appliance", "ultralow", "spare above -94F for 20m");
        assertRuleAfter("high", "-90", "spare above -90F for 20m");
        browser.press("dialog", "Add");
        browser.awaitText("#done .confirmation", "^Alarm when spare is above -90 °F");
    }

    @Test
    void ruleDialogAppliesNoApplianceDelayToAnEditedRuleOrALeakSensor() {
        choose(FREEZER, "Change the limit");
        assertRuleAfter("high", "-12", "freezer* above -12");
        choose("[data-sensor=spare]", "Set a limit");
        assertRuleAfter("sensor", "floor", "floor wet above 0 for 10m");
        assertThat(visibleText()).doesNotContain("Appliance");
    }

    @Test
    void endingMaintenanceAsksForConfirmationOnlyWhileTheSensorIsOutOfRange() throws IOException {
        startMaintenance();
        browser.press(FREEZER, "End maintenance");
        browser.awaitText("#done", "^Ended maintenance for freezer1");

        startMaintenance();
        feed("freezer1", 12);
        browser.awaitText(FREEZER + ".maintenance .big", "^12");
        browser.press(FREEZER, "End maintenance");
        browser.awaitText("dialog[open]", "still out of range, so ending maintenance now raises an alarm");
        assertSoftlyThatDialogFits("End maintenance");
        assertThat(PeerHttp.get(host, "/alarms")).contains("\"until_recovered\":true");
        browser.press("dialog", "End anyway");
        browser.awaitText("#health.bad #head", "^Alarm: freezer1");
    }

    @Test
    void personDialogsFitWithoutScrollingAndShowOnlyTheSelectedPhoneTypesSteps() throws IOException {
        click("add-person");
        browser.fill("name", "Anna");
        assertSoftlyThatDialogFits("Add a person");
        browser.press("dialog", "Add");
        browser.awaitText("dialog .outcome", "^A test message was sent");
        assertThat(ntfy.requests()).anyMatch(request -> request.body().contains("This is a test by a dashboard user at 127."));
        browser.awaitText("dialog .caution", "Instant delivery.*from home.*The site is dark");
        assertThat(visibleText()).doesNotContain("muted");
        assertSoftlyThatDialogFits("Android");
        browser.press("dialog", "iPhone");
        browser.awaitText("dialog .caution", "muted iPhone.*from home.*upstream-base-url.*The site is dark");
        assertThat(visibleText()).doesNotContain("Instant delivery");
        assertSoftlyThatDialogFits("iPhone");
        for (String job : List.of("Change the delay", "New code", "Remove")) {
            browser.evaluate("import('./alarms/people.js').then(people => people.edit('Anna', 0))");
            browser.press("dialog", job);
            assertSoftlyThatDialogFits(job);
        }
        browser.view("Alarms");
        browser.press("#drill", "Set a drill");
        assertSoftlyThatDialogFits("Drill");
    }

    @Test
    void warningAfterAddingAPersonIsVisibleInTheDialog() {
        // Only topics on ntfy.sh get the quota warning, so the test adds a warning to the peer's response.
        browser.evaluate("""
                const realFetch = fetch;
                window.fetch = async (url, options) => {
                  const response = await realFetch(url, options);
                  if (!url.startsWith('people/add')) return response;
                  return Response.json({...await response.json(), text: 'Added Anna.\\nWarning: quota'});
                };""");
        click("add-person");
        browser.fill("name", "Anna");
        browser.press("dialog", "Add");
        browser.awaitText("dialog .tick", "^Waiting");
        assertThat(visibleText()).contains("Warning: quota");
    }

    private void startMaintenance() throws IOException {
        choose(FREEZER, "Start maintenance");
        assertSoftlyThatDialogFits("Start maintenance");
        browser.fill("comment", "Defrost");
        browser.fill("length", "8h");
        browser.fill("author", "Maria");
        browser.press("dialog", "Start");
        browser.awaitText("#done", "^Started maintenance for freezer1, for at most 8 hours");
    }

    private void feed(String sensor, int temperature) throws IOException {
        host.feed(List.of("{\"sensor\":\"" + sensor + "\",\"temperature\":" + temperature + "}"));
    }

    private void choose(String tile, String job) {
        browser.press(tile, "⋯");
        browser.press("dialog", job);
    }

    private void click(String id) {
        browser.evaluate(DIALOG + ".close(); document.getElementById('" + id + "').click()");
    }

    private Object valueOf(String field) {
        return browser.evaluate("document.querySelector('dialog [name=" + field + "]').value");
    }

    private String visibleText() {
        return (String) browser.evaluate(DIALOG + ".innerText");
    }

    private void assertRuleAfter(String field, String value, String rule) {
        browser.fill(field, value);
        assertEquals(rule, valueOf("rule"));
    }

    /** Records the open dialog if it needs scrolling, and takes its pictures. */
    private void assertSoftlyThatDialogFits(String name) throws IOException {
        browser.await(name + " is open", DIALOG + ".open && !" + DIALOG + ".innerText.includes('Loading')");
        Object excess = browser.evaluate(DIALOG + ".scrollHeight - " + DIALOG + ".clientHeight");
        if (!excess.equals(0L)) {
            tooLarge.add(name + ", by " + excess + " pixels");
        }
        for (int width : List.of(1440, 390)) {
            browser.size(width, 844, width == 390);
            for (String theme : List.of("dark", "light")) {
                browser.dark(theme.equals("dark"));
                browser.screenshot(Path.of("target", "screenshots", "dialogs", name + "-" + width + "-" + theme + ".png"));
            }
        }
    }
}
