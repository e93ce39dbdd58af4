package sensornet.process.sensors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.PeerHttp;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.WiredLab;

/** An owner makes ordinary mistakes with wired probes. */
class ProbeSlipsIT {
    private static final String OLD = "28-0000075d1a01";
    private static final String NEW = "28-0000075d1a02";
    private static final String THERMOCOUPLE = "3b-0000075d1a03";

    @RegisterExtension
    final Peers peers = new Peers();
    private final WiredLab lab = new WiredLab(peers);

    @Test
    void wronglyReplacedProbeGetsATileWhenItsContactReturnsAndCanBeRestoredAfterIgnore() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            PeerProcess a = startWithFreezer("none");
            PeerProcess b = lab.start("b", "none");
            Peers.awaitOneGroup(List.of(a, b));
            lab.unplug(OLD);
            lab.plug(NEW, "b", -22);
            open(phone, a);
            phone.press("#offers", "Replace");
            assertEquals("", phone.evaluate("document.querySelector('dialog select').value"), "a sensor of another host is preselected");
            phone.fill("replaces", "a-" + OLD);
            phone.press("dialog", "Replace");
            phone.awaitText(".tile", "^Freezer.*-22.0");

            long rows = a.csv().rowCount("a-" + OLD);
            lab.plug(OLD, "a", -5);
            phone.awaitText("#offers", "^The replaced probe of Freezer is still connected to a.*UndoIgnore$");
            screenshot(phone, "still-connected");
            phone.press("#offers", "Ignore");
            phone.awaitText("#offers", "^$");
            WiredLab.await(a, "/findings", "'well':true");
            assertEquals(rows, a.csv().rowCount("a-" + OLD), "the replaced probe is not read");
            phone.press("main", "Add a sensor");
            phone.press("dialog", "Stop ignoring");
            phone.press("#offers", "Undo");
            phone.awaitText("dialog", "^Undo the replacement");
            phone.press("dialog", "Undo");
            phone.awaitText("#health", "Freezer.*above -15");
            assertEquals(List.of(), phone.errors());
        }
    }

    @Test
    void firstProbeIsWelcomedAndItsBenchReadingsStayBehindAfterRemove() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            PeerProcess a = lab.start("a", "none");
            open(phone, a);
            phone.awaitText("#first-step", "^Add a sensor");
            phone.await("the dashboard is shown", "!document.body.matches('.loading')");
            screenshot(phone, "welcome-empty");
            lab.plug(NEW, "a", 22);
            phone.awaitText("#first-step", "^Press Add");
            screenshot(phone, "welcome");
            assertThat((String) phone.evaluate("document.body.innerText")).contains("Welcome")
                    .doesNotContain("peer setup", "within limits", "Daily check");

            phone.press("#offers", "Add");
            phone.awaitText("dialog", "Now 22.0 °C");
            phone.press("dialog", "Cancel");
            phone.press(".tile", "Remove");
            phone.awaitText("#offers", "New probe");
            lab.setTemperature(NEW, -22);
            lab.run(a, "alarm", "test");
            typeNewProbeAsFreezer(phone);
            phone.awaitText("#tiles", "^AtticFreezer");
            assertThat((String) phone.evaluate("document.body.innerText")).contains("Daily check").doesNotContain("Welcome");
            assertThat(PeerHttp.get(a, "/query?points=1&sensor=a-" + NEW + "-2")).contains("\"max\":-22");

            phone.view("Logbook");
            phone.awaitText("#story", "Probe 1a02 on a is called Freezer · dashboard.*\\dTest message · ");
            assertEquals("127.0.0.1", phone.evaluate("document.querySelector('#story [title]').title"));
            screenshot(phone, "logbook");
        }
    }

    @Test
    void nameInUseMergesOnlyAfterAYesAndLeavesThePlaceAndLimitAlone() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            PeerProcess a = startWithFreezer("none");
            lab.run(a, "place", "Freezer", "Cellar");
            saveNewProbeAsFreezer(phone, a);
            screenshot(phone, "name-in-use");
            assertEquals("No, choose another name", phone.evaluate("document.activeElement.textContent"));
            phone.press("dialog", "No");
            assertThat(PeerHttp.get(a, "/catalog")).doesNotContain(NEW);
            assertEquals("Attic-10", phone.evaluate("['place', 'high'].map(n => document.querySelector(`[name=${n}]`).value).join('')"));
            phone.press("dialog", "Save");
            phone.press("dialog", "Yes");
            phone.awaitText("#done", "keeps its own limit");
            phone.awaitText("#tiles", "^CellarFreezer.*2 probes");
            assertThat(PeerHttp.get(a, "/alarms")).doesNotContain("above -10");
        }
    }

    @Test
    void namesakeWithoutALimitGetsTheTypedOneEvenIfTheFirstAttemptFailsHalfway() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            PeerProcess a = startWithFreezer("none");
            lab.run(a, "alarm", "remove", "Freezer above -15");
            saveNewProbeAsFreezer(phone, a);
            failOnce(phone, "alarms/add");
            phone.press("dialog", "Yes");
            phone.awaitText("dialog .problem", "did not answer");
            phone.press("dialog", "Yes");
            phone.awaitText("#tiles", "^AtticFreezer.*Limit ≤ -10 °C.*2 probes");
        }
    }

    @Test
    void newProbeTakesTheSpellingOfAPlaceInUse() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            PeerProcess a = startWithFreezer("none");
            lab.run(a, "name", "Freezer", "Fridge");
            lab.run(a, "place", "Fridge", "ATTIC");
            lab.plug(NEW, "a", -22);
            open(phone, a);
            typeNewProbeAsFreezer(phone);
            WiredLab.await(a, "/sensors?match=Freezer", "'place':'ATTIC'");
        }
    }

    @Test
    void nameOfAHiddenSensorIsConfirmedToo() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            PeerProcess a = startWithFreezer("none");
            lab.run(a, "hide", "Freezer");
            saveNewProbeAsFreezer(phone, a);
            assertThat(PeerHttp.get(a, "/catalog")).doesNotContain(NEW);
        }
    }

    @Test
    void addThatBecomesAReplacementCanBeRepeatedAfterItFailsHalfway() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            PeerProcess a = startWithFreezer("none");
            lab.run(a, "alarm", "remove", "Freezer above -15");
            lab.unplug(OLD);
            lab.plug(NEW, "a", -22);
            open(phone, a);
            phone.awaitText("#offers", "Replace");
            failOnce(phone, "alarms/add");
            typeNewProbeAsFreezer(phone);
            phone.awaitText("dialog .problem", "did not answer");
            WiredLab.awaitRows(a, "a-" + NEW + "-2", 3);
            phone.press("dialog", "Save");
            phone.awaitText("#tiles", "^AtticFreezer.*-22.0.*Limit ≤ -10 °C");
            assertThat(PeerHttp.get(a, "/sensors")).contains("\"ids\":[\"a-" + OLD + "\",\"a-" + NEW + "-2\"]");
        }
    }

    @Test
    void probeThatSetupReplacedGetsATileWithoutUndo() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            WiredLab.stop(startWithFreezer("hwmon:" + OLD));
            lab.plug(NEW, "a", -22);
            PeerProcess a = lab.start("a", "spare=hwmon:" + NEW);
            WiredLab.awaitRows(a, "spare", 3);
            lab.run(a, "name", "spare", "Freezer");
            open(phone, a);
            phone.awaitText("#offers", "^The replaced probe of Freezer.*It is not read.Ignore$");
            phone.press("#offers", "Ignore");
            phone.awaitText("#offers", "^$");
        }
    }

    @Test
    void anotherHostsDashboardDoesNotSayThatAProbeWithAHistoryHasNoReadingYet() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            WiredLab.stop(startWithFreezer("hwmon:" + OLD));
            lab.unplug(OLD);
            PeerProcess b = lab.start("b", "none");
            Peers.awaitOneGroup(List.of(lab.start("a", "hwmon:" + OLD), b));
            open(phone, b);
            phone.awaitText(".tile.never", "no value since startup");
            phone.await("the dashboard is shown", "!document.body.matches('.loading')");
            screenshot(phone, "without-value");
        }
    }

    @Test
    void ds18b20InAnUltraLowFreezerIsCalledTooCold() throws IOException {
        try (Browser phone = new Browser(390, 844)) {
            lab.plug(NEW, "b", -80);
            PeerProcess a = lab.start("a", "none");
            Peers.awaitOneGroup(List.of(a, lab.start("b", "none")));
            open(phone, a);
            phone.press("#offers", "Add");
            phone.awaitText("dialog", "too cold.*-55 °C");
            phone.fill("name", "Deep");
            phone.press("dialog", "Save");
            phone.awaitText("dialog .problem", "-55 °C");
            screenshot(phone, "too-cold");
            assertThat((String) phone.evaluate("document.querySelector('dialog').textContent")).doesNotContain("wiring");
            WiredLab.await(a, "/findings", "has never reported a value[^}]*-55 °C");
            lab.unplug(NEW);
            phone.awaitText("dialog .about", "Check its wiring");
        }
    }

    @Test
    void limitBelowTheRangeOfADs18b20IsAddedWithAWarningUntilAThermocoupleReplacesTheProbe() throws IOException {
        PeerProcess a = startWithFreezer("none");
        assertThat(lab.post(a, "/alarms/add", "rule", "Freezer below -50")).doesNotContain("-55");
        assertThat(lab.post(a, "/alarms/add", "rule", "Fr* above -70 for 20m")).startsWith("200 ").containsPattern("Warning: .*-55 °C");
        assertThat(lab.post(a, "/alarms/edit", "rule", "Freezer below -50", "to", "Freezer below -130", "unit", "F")).contains("-55 °C");

        lab.unplug(OLD);
        lab.plug(THERMOCOUPLE, "a", -80);
        replace(a, THERMOCOUPLE, "a-" + OLD);
        assertThat(lab.post(a, "/alarms/add", "rule", "Freezer above -60")).startsWith("200 ").doesNotContain("-55");
    }

    @Test
    void missingProbeOfASensorWithAHistoryIsReportedUntilItIsReplacedEvenIfItReportsOnceMore() throws IOException {
        PeerProcess a = startWithFreezer("hwmon:" + OLD);
        lab.run(a, "place", "Freezer", "Cellar");
        lab.unplug(OLD);
        lab.plug(NEW, "a", -22);
        WiredLab.stop(a);
        a = lab.start("a", "hwmon:" + OLD);
        WiredLab.await(a, "/findings", "'no_value'[^}]*a probe of Freezer has given no value since its host started");
        assertThat(peers.ask(a, "status").out()).contains("has given no value since").doesNotContain("never reported");

        replace(a, NEW, "a");
        lab.plug(OLD, "a", -20);
        WiredLab.await(a, "/logbook?kind=probe.use", "An option of a now reads");
        lab.unplug(OLD);
        WiredLab.stop(a);
        a = lab.start("a", "hwmon:" + OLD);
        WiredLab.await(a, "/sources", "'sensor':'a'[^}]*not there");
        WiredLab.awaitRows(a, "a-" + NEW, 3);
        assertThat(PeerHttp.get(a, "/findings")).doesNotContain("no_value");

        lab.run(a, "name", "a", "--undo");
        assertThat(PeerHttp.get(a, "/sensors?match=Freezer")).contains("\"place\":\"Cellar\"");
    }

    private PeerProcess startWithFreezer(String option) throws IOException {
        lab.plug(OLD, "a", -20);
        PeerProcess a = lab.start("a", option);
        Peers.awaitOneGroup(List.of(a));
        if (option.equals("none")) {
            lab.add(a, OLD, "a", "Freezer");
        } else {
            WiredLab.awaitRows(a, "a", 3);
            lab.run(a, "name", "a", "Freezer");
        }
        lab.run(a, "alarm", "add", "Freezer above -15");
        return a;
    }

    private void replace(PeerProcess host, String serial, String oldId) {
        WiredLab.awaitOffer(host, serial, host.id(), "new");
        WiredLab.awaitReplaceable(host, OLD);
        assertThat(lab.post(host, "/probes/replace", "serial", serial, "host", host.id(), "replaces", oldId)).startsWith("200 ");
        WiredLab.awaitRows(host, host.id() + "-" + serial, 3);
    }

    private void saveNewProbeAsFreezer(Browser phone, PeerProcess host) throws IOException {
        lab.plug(NEW, host.id(), -22);
        open(phone, host);
        typeNewProbeAsFreezer(phone);
        phone.awaitText("dialog", "^Does this probe measure Freezer too");
    }

    private static void typeNewProbeAsFreezer(Browser phone) {
        phone.press("#offers", "Add");
        phone.awaitText("dialog", "Now -22.0 °C");
        phone.fill("name", "Freezer");
        phone.fill("place", "Attic");
        phone.fill("high", "-10");
        phone.press("dialog", "Save");
    }

    private static void failOnce(Browser phone, String failingPath) {
        phone.evaluate("""
                window.realFetch = fetch;
                window.fetch = (path, init) => {
                  if (path !== '%s') return realFetch(path, init);
                  window.fetch = realFetch;
                  return Promise.reject(new Error());
                }""".formatted(failingPath));
    }

    private void open(Browser phone, PeerProcess host) {
        phone.size(390, 844, true);
        phone.open(peers.ask(host, "link", "--change").out().lines().findFirst().orElseThrow());
    }

    private static void screenshot(Browser phone, String name) throws IOException {
        phone.screenshot(Path.of("target/screenshots/probe-" + name + ".png"));
    }
}
