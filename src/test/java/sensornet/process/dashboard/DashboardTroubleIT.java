package sensornet.process.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.WiredLab;

/** Checks the banner, the Probes card and the hosts' cards on a phone, while probes break and hosts stop. */
class DashboardTroubleIT {
    private static final String BROKEN = "28-0000075d1a39";
    private static final String SPARE = "28-0000075d1a40";
    private static final int PHONE_HEIGHT = 844;

    @RegisterExtension
    final Peers peers = new Peers();
    private final WiredLab lab = new WiredLab(peers);
    private Browser phone;
    private PeerProcess lab1;
    private PeerProcess lab2;
    private String id;

    @BeforeEach
    void startWithAFreezerOnLab2() throws IOException {
        phone = new Browser(390, PHONE_HEIGHT);
        lab.plug(BROKEN, "lab2", -20);
        lab1 = lab.start("lab1", "stdin");
        lab2 = lab.start("lab2", "none");
        Peers.awaitOneGroup(List.of(lab1, lab2));
        id = lab.add(lab1, BROKEN, "lab2", "Freezer 1");
        lab.run(lab1, "alarm", "add", "Freezer 1 above -15");
        phone.size(390, PHONE_HEIGHT, true);
        phone.open(peers.ask(lab1, "link", "--change").out().lines().findFirst().orElseThrow());
    }

    @AfterEach
    void closeBrowser() throws IOException {
        if (phone != null) {
            phone.close();
            assertEquals(List.of(), phone.errors());
        }
    }

    @Test
    void brokenFreezerIsNamedOnceAndFiveAlarmsTakeAtMostHalfOfAPhone() throws IOException {
        breakProbeAndRestartItsHost();
        phone.awaitText("#remedy", "^A probe of Freezer 1 has given no value");
        assertThat(visibleBanner()).containsOnlyOnce("Freezer 1");
        screenshots("one-alarm");
        phone.evaluate("location.assign('?wall')");
        phone.awaitText(".wall #notes", "A probe of Freezer 1 has given no value");
        phone.evaluate("location.assign('./')");

        peers.startQuick("lab3", List.of("--sensor", "none", "--notify", "siren=run:false"));
        for (int n = 2; n <= 6; n++) {
            lab1.feed(List.of("DATA|f" + n + "|" + Instant.now() + "|-" + (n + 4) + "||"));
            WiredLab.await(lab1, "/sensors", "'id':'f" + n + "'");
            lab.run(lab1, "name", "f" + n, "Freezer " + n);
        }
        lab.run(lab1, "place", "Freezer*", "Room 2.14");
        lab.run(lab1, "instruct", "Freezer 2", "Move the boxes to Freezer 9 in room 2.16. Then call the service, and write to the group.");
        for (int n = 2; n <= 6; n++) {
            lab.run(lab1, "alarm", "add", "f" + n + " above -15 for " + (n < 6 ? "0s" : "1h"));
        }
        phone.awaitText("#alarms li:nth-child(5) .cause", "has given no value");
        phone.awaitText("#alarms li", "^Freezer 2 .Room 2.14. is at -6.0 °C.*Move the boxes");
        phone.awaitText("#notes", "siren.*Freezer 6 .*alarm in");
        screenshots("five-alarms");
        assertThat(visibleBanner().lines().filter(line -> !line.contains("has been silent"))).as("all but the sentence for screen readers")
                .filteredOn(line -> line.contains("Freezer 1")).hasSize(1);
        assertThat(visibleBanner()).contains("4 out of range · 1 silent", "Acknowledge all");
        assertThat(((Number) phone.evaluate("document.getElementById('health').offsetHeight")).intValue()).isLessThan(PHONE_HEIGHT / 2);
        assertEquals(true, phone.evaluate("[...document.querySelectorAll('#health, #alarms, #notes')]"
                + ".every(part => part.scrollHeight <= part.clientHeight)"));
        phone.tap("#alarms li:nth-child(5) summary");
        assertThat(visibleBanner()).contains("has given no value", "Snooze");
        phone.view("Hosts");
        phone.awaitText("#remedy", "^A probe of Freezer 1 has given no value");
    }

    @Test
    void probesCardReplacesABrokenProbeAndUndoesThat() throws IOException {
        phone.press(".tile", "Freezer 1");
        phone.awaitText("#probes", "^Probe 1a39 on lab2Id " + id + "-20.0 °CreportingCalibrateRemove$");
        lab.unplug(BROKEN);
        phone.press("#probes", "Replace");
        phone.awaitText("dialog", "No unused probe is connected");
        phone.press("dialog", "Show how to wire a probe");
        phone.await("the steps are in sight", "document.querySelector('dialog').innerText.includes('4.7 kΩ')");
        phone.press("dialog", "Close");

        lab.plug(SPARE, "lab2", -22);
        phone.awaitText("#offers", "1a40");
        phone.press("#probes", "Replace");
        phone.awaitText("dialog select", "^Probe 1a40 on lab2$");
        phone.press("dialog", "Replace");
        phone.awaitText("#probes", "Probe 1a40 on lab2.*-22.0 °CreportingCalibrateUndo replacementRemove");
        phone.awaitText("[data-probe=" + id + "] .tag", "^replaced$");
        phone.press("#done", "×");
        screenshots("card");

        phone.press("#probes", "Undo replacement");
        phone.press("dialog", "Undo");
        phone.awaitText("#probes", "^Probe 1a39 on lab2.*silent for \\d+ sCalibrateReplaceRemove$");
        lab.plug(BROKEN, "lab2", -23);
        phone.press("#probes", "Remove");
        phone.press("dialog", "Remove");
        WiredLab.await(lab1, "/probes", "'added':\\[]");
        phone.press("#probes", "Undo removal");
        phone.awaitText("#probes", "-23.0 °CreportingCalibrateRemove$");
    }

    @Test
    void cleanlyStoppedHostKeepsItsCardUntilItIsBack() throws IOException {
        WiredLab.stop(lab2);
        phone.view("Hosts");
        phone.awaitText("[data-host=lab2]", "stopped \\d+ s ago.*Only here: Freezer 1");
        screenshots("stopped-host");
        lab.start("lab2", "none");
        phone.awaitText("[data-host=lab2] .tag", "^(leader|member)$");
    }

    private void breakProbeAndRestartItsHost() throws IOException {
        lab.run(lab1, "alarm", "add", "Freezer 1 silent for 10s");
        WiredLab.stop(lab2);
        lab.unplug(BROKEN);
        lab2 = lab.start("lab2", "none");
        WiredLab.await(lab1, "/findings", "no_value");
        WiredLab.await(lab1, "/findings", "alarm_silent");
    }

    private String visibleBanner() {
        return (String) phone.evaluate("document.getElementById('health').innerText");
    }

    /** Takes pictures of a desktop and a phone in both themes, and ends on the phone. */
    private void screenshots(String name) throws IOException {
        for (int width : List.of(1440, 390)) {
            for (boolean isDark : List.of(true, false)) {
                phone.size(width, PHONE_HEIGHT, width < 1000);
                phone.dark(isDark);
                phone.evaluate("performance.clearResourceTimings()");
                phone.await("the view is redrawn",
                        "performance.getEntriesByType('resource').filter(e => e.name.includes('/status')).length >= 2");
                phone.evaluate("document.querySelector('[data-view=sensor] #probes')?.scrollIntoView()");
                phone.screenshot(Path.of("target/screenshots/trouble-%s-%d-%s.png".formatted(name, width, isDark ? "dark" : "light")));
            }
        }
    }
}
