package sensornet.process.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.tls.GroupKey;

/** The page in a real browser. The pictures are left in {@code target/screenshots}; the documentation shows some of them. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class PageIT {
    private static final Path PICTURES = Path.of("target", "screenshots");
    private static final int WIDTH = 1180;
    private static final int HEIGHT = 1130;
    private static final String HEAD = "document.getElementById('head').textContent";
    private static final String POLLS = "performance.getEntriesByType('resource').filter(e => e.name.includes('status?brief')).length";
    private static final String RED_PIXELS = "{ const c = document.querySelector('figure canvas');"
            + " c.getContext('2d').getImageData(0, 0, c.width, c.height).data"
            + ".filter((v, i, p) => i % 4 === 0 && v > 3 * p[i + 1] && p[i + 3] > 110 && p[i + 3] < 130).length }";
    /** Counts how often each chart is drawn, and what moves without being asked to. */
    private static final String WATCH = "window.draws = new Map(); window.shift = 0; performance.setResourceTimingBufferSize(10000);"
            + "const clear = CanvasRenderingContext2D.prototype.clearRect;"
            + "CanvasRenderingContext2D.prototype.clearRect = function (...a) {"
            + "  draws.set(this.canvas, (draws.get(this.canvas) || 0) + 1); return clear.apply(this, a); };"
            + "new PerformanceObserver(l => l.getEntries().forEach(e => shift += e.hadRecentInput ? 0 : e.value)).observe({type: 'layout-shift', buffered: true})";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void aDayAtAGlanceWhileTheLeaderIsKilled() throws IOException {
        try (Browser browser = new Browser(WIDTH, HEIGHT)) {
            List<PeerProcess> three = List.of("attic", "cellar", "garden").stream()
                    .map(id -> peers.start(id, "--group", "greenhouse", "--keep-data")).toList();
            PeerProcess leader = Peers.awaitOneGroup(three);
            List<PeerProcess> two = Peers.without(three, leader);
            PeerProcess ours = two.get(0);
            feed(aDay(), three);
            browser.size(WIDTH, HEIGHT, false);
            browser.open("http://" + ours.httpAddress() + "/#sensors=attic,cellar,greenhouse"); // from before there were views
            browser.awaitText("#health", "No sensor is monitored yet[^]*All 3 hosts hold the same ");
            browser.await("the charts", "document.querySelectorAll('figure .u-over').length >= 3 && !document.body.classList.contains('loading')");
            browser.evaluate(WATCH);
            assertEquals("#range=24h&sensors=attic,cellar,greenhouse", browser.evaluate("location.hash"));
            browser.await("a silent sensor is marked", "/^silent for [45]\\d min/.test(document.querySelector('.quiet[data-sensor=shed] .age').textContent)");
            assertEquals(true, browser.evaluate("['tiles', 'panels'].every(id => document.getElementById(id).checkVisibility())"));
            browser.await("the others in the table", "document.querySelectorAll('#hosts a').length === 2");
            awaitPolls(browser, 1);
            assertTrue(number(browser, "shift") < 0.02, "nothing moves after it was shown: " + browser.evaluate("shift"));
            browser.screenshot(PICTURES.resolve("page-well.png"));

            // A gap is a gap, and one cursor shows the values of all sensors in all charts.
            point(browser, 0.67, 0.67);
            assertEquals("attic number, cellar no reading, greenhouse number", legend(browser, "temperature_c"));
            assertEquals("attic number, cellar no reading, greenhouse number", legend(browser, "humidity_pct"));
            point(browser, 0.2, 0.2);
            assertEquals("attic number, cellar number, greenhouse number", legend(browser, "temperature_c"));

            browser.evaluate("window.saved = {}; const url = URL.createObjectURL; URL.createObjectURL = blob => { const r = new FileReader();"
                    + "r.onload = () => { saved[blob.type] = r.result.split(',')[1]; }; r.readAsDataURL(blob); return url(blob); };"
                    + "document.getElementById('save-png').click()");
            browser.await("the picture", "'image/png' in saved");
            Files.write(PICTURES.resolve("page-saved.png"), Base64.getDecoder().decode((String) browser.evaluate("saved['image/png']")));

            // What was zoomed stays, and each answer is drawn once.
            point(browser, 0.5, 0.75);
            browser.await("six hours", "location.hash.includes('&from=') && !document.getElementById('reset').hidden");
            Object zoomed = browser.evaluate("location.hash + document.getElementById('times').textContent");
            awaitPolls(browser, 2);
            assertEquals(zoomed, browser.evaluate("location.hash + document.getElementById('times').textContent"));
            browser.evaluate("document.querySelector('[data-range=\"15min\"]').click()");
            browser.await("the last minutes", "location.hash.startsWith('#range=15min&sensors') && document.getElementById('reset').hidden");
            String charts = "performance.getEntriesByType('resource').filter(e => /history[?].*points=\\d\\d/.test(e.name)).length";
            browser.evaluate("draws.clear(); window.asked = " + charts);
            awaitPolls(browser, 2);
            browser.await("the live chart is drawn again", "draws.size > 0");
            assertEquals(true, browser.evaluate("Math.max(...draws.values()) <= 1 + " + charts + " - asked"));

            leader.kill9();
            PeerProcess next = Peers.awaitOneGroup(two);
            browser.evaluate("document.getElementById('story-topic').value = 'hosts'");
            browser.await("the loss in plain words", HEAD + ".startsWith('The host " + leader.id() + " has been missing since ')"
                    + " && document.body.dataset.leader === '" + next.id() + "'"
                    + " && document.getElementById('story').textContent.includes('" + leader.id() + " was lost: its process ended.')");
            browser.evaluate("document.querySelector('[data-range=\"24h\"]').click()");
            browser.await("a day again", "document.querySelector('[data-range=\"24h\"]').getAttribute('aria-pressed') === 'true'");
            browser.screenshot(PICTURES.resolve("page-missing.png"));
            assertTrue((Long) browser.evaluate("performance.getEntries().filter(e => e.initiatorType !== 'fetch')"
                    + ".reduce((sum, e) => sum + (e.encodedBodySize || 0), 0)") < 250_000, "the page is small");

            browser.size(360, 1100, true);
            awaitPolls(browser, 2);
            assertEquals(360L, browser.evaluate("document.documentElement.scrollWidth"), "nothing is wider than a phone");
            assertEquals(true, browser.evaluate("[...document.querySelectorAll('input,select,button')]"
                    + ".every(i => i.labels && i.labels.length || i.getAttribute('aria-label') || i.textContent)"), "all have names");
            assertEquals(List.of(), browser.errors());

            Object view = browser.evaluate("location.hash");
            ours.kill9();
            browser.awaitText("#done", "^" + ours.id() + " stopped answering. The dashboard has switched to " + two.get(1).id());
            assertEquals(view, browser.evaluate("location.hash"));
            two.get(1).kill9();
            browser.awaitText("#head", "^No current values: " + two.get(1).id() + " has not answered since ");
        }
    }

    @Test
    void aFreezerThawsInAGroupWithAKey() throws Exception {
        try (Browser browser = new Browser(WIDTH, HEIGHT)) {
            GroupKey key = GroupKey.random();
            Path keyFile = peers.dir().resolve("group.key");
            key.write(keyFile);
            PeerProcess first = peers.start("pi1", "--group", "lab", "--key-file", keyFile.toString(), "--notify", "phone=run:true");
            PeerProcess second = peers.start("pi2", "--group", "lab", "--key-file", keyFile.toString(), "--notify", "phone=run:true");
            Peers.awaitOneGroup(List.of(first, second));
            List<String> month = LabMonth.lines(Instant.now());
            // The rows of a flood may reach the alarms without their host, so each sensor's first ones come before it.
            int early = 100;
            feed(month.subList(0, early), List.of(second, first));
            first.feed(month.subList(early, month.size()));
            Peers.awaitSameRows(month.size(), List.of(second, first));
            browser.size(WIDTH, HEIGHT, false);
            browser.open("http://" + first.httpAddress() + "/?token=" + key.viewToken());
            browser.awaitText("#text", "^Both hosts hold");
            browser.await("living sensors, and no token", "location.search + location.hash === '#view=tiles&range=24h&sensors=door,freezer-1,freezer-2'");

            aRuleIsAddedWithTheToken(browser, key);
            chartsFitTheirSensors(browser);
            theAlarmIsSeenToOnAPhone(browser);
            sensorsAreNamedJoinedAndHidden(browser, first);
            notesDerivedValuesAndFiles(browser);
            assertEquals(List.of(), browser.errors().stream().filter(error -> !error.matches(".*status of 40[013].*")).toList());

            Object view = browser.evaluate("location.hash");
            first.kill9();
            browser.awaitText("#done", "^pi1 stopped answering. The dashboard has switched to pi2");
            assertEquals("http://" + second.httpAddress() + "/" + view, browser.evaluate("location.href"));
            browser.awaitText("#channels", "one host only");
            browser.view("Hosts");
            browser.press("#hosts", "Retire");
            browser.press("dialog", "Retire");
            browser.awaitText("[data-host=pi1]", "retired Undo");
            browser.awaitText("[data-host=pi2]", "leader.*ChannelsOnly here: phone");
            browser.awaitText("#events", " leads");
            browser.view("Alarms");
            removeTheFirstRule(browser);
            browser.await("no alarm", "!document.querySelector('.tile.alarm, #alarms li')");
            browser.press("#done", "Undo");
            browser.awaitText("#rules", "freezer-1above -70 °C20 min");
        }
    }

    private static void removeTheFirstRule(Browser browser) {
        browser.press("#rules", "Edit");
        browser.press("dialog[open]", "Remove the rule");
        browser.press("dialog[open] .buttons", "Remove");
    }

    private static void aRuleIsAddedWithTheToken(Browser browser, GroupKey key) throws IOException {
        browser.view("Alarms");
        browser.press("main", "Add a rule");
        browser.awaitText("dialog[open] .locked:not([hidden])", "peer link --change");
        browser.fill("rule", "frezer-1 above -70");
        browser.fill("token", key.viewToken());
        browser.press("dialog", "Add");
        browser.awaitText("dialog .problem", "does not accept that link");
        browser.fill("token", "http://lab.local/?token=" + key.viewToken() + "#change=" + key.changeToken());
        browser.press("dialog", "Add");
        browser.awaitText("dialog .problem", "freezer-1");
        browser.fill("rule", "cellar above 30");
        browser.press("dialog", "Add");
        browser.awaitText("#health:not(.good) #head", "^(Alarm: )?cellar has been silent since ");
        removeTheFirstRule(browser);
        browser.awaitText("#health.plain #head", "^No sensor is monitored yet");

        browser.press("main", "Add a rule");
        browser.fill("sensor", "freezer-1");
        browser.fill("high", "-70");
        browser.press("dialog", "Add");
        browser.awaitText("#head", "^Alarm: freezer-1 is at -58.6 °C, above -70.0 °C since ");
        browser.await("red", "document.querySelector('#health.bad') && document.querySelector('.tile').matches('.alarm[data-sensor=freezer-1]')");
        browser.press("#done", "×");
        for (String rule : List.of("freezer-3 above -15", "fridge outside 2..8", "incubator outside 36..38", "office above 28",
                "greenhouse below 8", "door open above 0 for 10m")) {
            browser.evaluate("import('/common/server.js').then(m => m.tell('alarms/add', {rule: '" + rule + "'}))");
        }
        browser.awaitText("#coverage", "^6 within limits, 5 without a rule");
        browser.awaitText("[data-sensor=door] .limits", "^Should be closed$");
        browser.view("Sensors");
        browser.await("the small lines", "[...document.querySelectorAll('.spark-line')].filter(p => p.getAttribute('d')).length > 10");
        browser.size(WIDTH, 695, false);
        browser.screenshot(PICTURES.resolve("page-tiles.png"));
        browser.size(WIDTH, 860, false);
        browser.press("#alarms", "Chart");
        browser.awaitText("#sensor", "freezer-1[^]*-58.6 °C");
        browser.awaitText("#sensor-facts", "^LimitsTemperature ≤ -70 °C Change the limitIf it falls silentalarm after \\d+ (min|h)$");
        browser.awaitText("#probes", "^Probe freezer-1 on pi1-58.6 °CreportingCalibrate$");
        browser.awaitText("figure .legend", "^freezer-1[^f]*limit -70.0-58.6$");
        browser.press("#history", "6 h");
        browser.await("six hours", "document.querySelector('[data-range=\"6h\"]').getAttribute('aria-pressed') === 'true'");
        assertTrue(number(browser, RED_PIXELS) > 300, "the excursion is red");
        browser.screenshot(PICTURES.resolve("page-sensor.png"));
    }

    private static void chartsFitTheirSensors(Browser browser) throws IOException {
        browser.awaitText("[data-sensor=door] .big", "^Closed $");
        browser.dark(true);
        browser.view("Charts");
        browser.evaluate("import('/common/state.js').then(m => m.change({range: '30d', quantities: null,"
                + " sensors: ['freezer-1', 'freezer-2', 'incubator', 'door', 'rain']}))");
        browser.await("a chart for each kind", "[...document.querySelectorAll('figure')].map(f => f.dataset.kind + ' '"
                + " + [...f.querySelectorAll('.legend span')].map(s => s.textContent)).join('; ')"
                + " === 'lines freezer-1,freezer-2; lines incubator; onOff door; counter rain'");
        browser.awaitText("[data-kind=counter]", "^Rain per day, mm.*" + LabMonth.RAIN_MM + " in total");
        browser.size(WIDTH, 1135, false);
        browser.screenshot(PICTURES.resolve("page-dark.png"));
        browser.dark(false);
        browser.press("header", "°F");
        browser.awaitText("#head", "is at -73.5 °F, above -94.0 °F");
        browser.awaitText("figure", "^Temperature, °F.*limit -94.0-73.5");
        browser.press("header", "°C");
    }

    private static void theAlarmIsSeenToOnAPhone(Browser browser) throws IOException {
        browser.size(375, 740, true);
        browser.awaitText("#head", "°C");
        browser.view("Sensors");
        browser.screenshot(PICTURES.resolve("page-phone.png"));
        assertEquals(375L, browser.evaluate("document.documentElement.scrollWidth"), "nothing is wider than a phone");
        browser.press("#alarms", "Acknowledge");
        browser.fill("comment", "<b>door</b> was ajar");
        browser.fill("author", "Zoë");
        browser.press("dialog", "Acknowledge");
        browser.awaitText("#health.warn #alarms", "^Acknowledged by Zoë at .*<b>door<.b> was ajar");
        browser.press("#alarms", "Snooze");
        browser.press("dialog", "Snooze");
        browser.awaitText("#snoozes", "freezer-1.* is snoozed until");
        browser.press("#alarms", "End snooze");
        browser.awaitText("#done .confirmation", "^Ended the snooze");
        browser.press("[data-sensor=fridge]", "fridge");
        browser.awaitText("#history:not(.stale) .legend", "^fridge[^f]*$");
        assertEquals("#sensor=fridge fridge", browser.evaluate("location.hash.split('&')[0] + ' ' + document.getElementById('h-sensor').innerText"));
        browser.view("Sensors");
    }

    private static void sensorsAreNamedJoinedAndHidden(Browser browser, PeerProcess peer) throws IOException {
        Instant now = Instant.now();
        List<String> radio = new ArrayList<>(List.of("DATA|Toyota-d9f1|" + now + "|9||"));
        for (int minutes = 60; minutes >= 0; minutes--) {
            radio.add("DATA|Nexus-TH-1-" + (minutes > 30 ? "181|" : "42|") + now.minusSeconds(60L * minutes) + "|" + (minutes > 30 ? 14 : 15) + "||");
        }
        peer.feed(radio);
        browser.press("[data-sensor=Nexus-TH-1-181]", "⋯");
        browser.press("dialog", "Rename");
        browser.fill("name", "<i>Seeds</i> 種");
        browser.press("dialog", "Rename");
        browser.awaitText("#suggestions", "^Is Nexus-TH-1-42 the same sensor as <i>Seeds<.i> 種");
        browser.press("#suggestions", "Yes");
        browser.await("one tile", "document.querySelectorAll('[data-sensor^=Nexus]').length === 1");
        browser.press("[data-sensor^=Nexus]", "<i>Seeds");
        browser.awaitText("figure .legend", "^<i>Seeds<.i> 種14.0 to 15.015.0$");
        browser.press("[data-probe=Nexus-TH-1-42]", "Separate");
        browser.await("two again", "document.querySelectorAll('[data-sensor^=Nexus]').length === 2");

        browser.view("Sensors");
        browser.press("[data-sensor^=Toyota]", "⋯");
        browser.press("dialog", "Compare");
        browser.awaitText("#charted", "Toyota");
        browser.view("Sensors");
        browser.press("[data-sensor^=Toyota]", "⋯");
        browser.press("dialog", "Hide");
        browser.fill("pattern", "Toyota-*");
        browser.press("dialog", "Hide");
        browser.await("no tile and no chart", "!document.querySelector('[data-sensor^=Toyota]') && !location.hash.includes('Toyota')");
        browser.press("#hidden", "Show again");
        browser.awaitText("[data-sensor^=Toyota] .big", "9.0");
    }

    private static void notesDerivedValuesAndFiles(Browser browser) {
        browser.view("Charts");
        browser.evaluate("import('/common/state.js').then(m => m.change({range: '6h', sensors: ['freezer-1', 'greenhouse']}))");
        browser.press("#quantities", "Dew point");
        browser.awaitText("[data-quantity=dew_point_c]", "^Dew point, °C.*greenhouse1\\d.\\d to ");
        browser.awaitText("[data-sensor=greenhouse] .more", "Dew point 1\\d.\\d °C");

        browser.evaluate("HTMLAnchorElement.prototype.click = function () { fetch(this.href).then(a => a.text()).then(text => window.file = text); }");
        browser.press("#history", "Download");
        browser.fill("every", "1d");
        browser.fill("format", "csv");
        browser.press("dialog", "Download");
        browser.await("the peak is in the table", "/time.*freezer-1.*max.*greenhouse[^]*,-58.6,/i.test(window.file)");
        browser.press("#menu", "Report");
        browser.fill("month", "");
        browser.press("dialog", "Open");
        browser.await("the report of all sensors", "/<html[^]*incubator/.test(window.file)");

        browser.press("#history", "Add a note");
        browser.fill("text", "<u>on the bench</u>");
        browser.fill("from", local(browser, -120));
        browser.fill("to", local(browser, 2));
        browser.evaluate("document.querySelector('dialog [name=exclude]').click()");
        browser.press("dialog", "Add");
        browser.awaitText("#chart-notes", "^<u>on the bench<.u>freezer-1, .* excluded from charts and averages. By Zoë");
        browser.awaitText("figure .legend", "^freezer-1-80.1 to -78.9");
        browser.press("#chart-notes", "Remove");
        browser.awaitText("figure .legend", "^freezer-1-80.1 to -58.6");
        browser.press("#done", "Undo");
        browser.awaitText("#chart-notes", "excluded");

        browser.evaluate("import('/common/state.js').then(m => m.change({range: '30d', sensors: ['rain'], quantities: null}))");
        browser.awaitText("[data-kind=counter]", LabMonth.RAIN_MM + " in total");
        browser.press("#history", "Add a note");
        browser.fill("text", "tried with a hose");
        browser.fill("from", local(browser, -27 * 24 * 60 - 200));
        browser.fill("to", local(browser, -12 * 24 * 60 - 200));
        browser.evaluate("document.querySelector('dialog [name=exclude]').click()");
        browser.press("dialog", "Add");
        browser.awaitText("[data-kind=counter]", "rain(\\d|[1-3]\\d)(\\.5)? in total");
        browser.evaluate("import('/common/state.js').then(m => m.change({range: '1h'}))");
        browser.view("Sensors");
        browser.press("[data-sensor=freezer-2]", "freezer-2");
        browser.awaitText("#history:not(.stale) #chart-notes", "^$");
        browser.view("Sensors");
        browser.press("[data-sensor=rain]", "rain");
        browser.awaitText("#history:not(.stale) #chart-notes", "^tried with a hose"); // though it is older than the chart
    }

    /** So many minutes from now, as a field for a time takes it. */
    private static String local(Browser browser, int minutes) {
        return (String) browser.evaluate("new Date(Date.now() + 60000 * " + minutes + ").toLocaleString('sv').slice(0, 16).replace(' ', 'T')");
    }

    @Test
    void aThousandSensorsStayUsable() throws IOException {
        try (Browser browser = new Browser(WIDTH, HEIGHT)) {
            PeerProcess peer = peers.start("a");
            Peers.awaitOneGroup(List.of(peer));
            List<String> each = new ArrayList<>();
            Instant start = Instant.now().minusSeconds(60);
            for (int i = 0; i < 5_000; i++) {
                each.add(String.format(Locale.ROOT, "DATA|n%03d|%s|%d.%d||", i % 1_000, start.plusSeconds(10 * (i / 1_000)), i % 1_000, i / 1_000));
            }
            peer.feed(each);
            browser.size(WIDTH, HEIGHT, false);
            browser.open("http://" + peer.httpAddress() + "/#sort=highest&favourites=n500&range=15min");
            browser.await("all are counted", "document.getElementById('sensor-count').textContent === '1,000 sensors'");
            browser.await("the favourite, and then the highest", "[...document.querySelectorAll('.tile')].slice(0, 3).map(t => t.dataset.sensor)"
                    + ".join() === 'n500,n999,n998'");
            assertEquals(120L, browser.evaluate("document.querySelectorAll('.tile').length"));
            awaitPolls(browser, 2);
            double before = browser.scriptSeconds();
            long polls = (Long) browser.evaluate(POLLS);
            awaitPolls(browser, 3);
            double each2Seconds = (browser.scriptSeconds() - before) / ((Long) browser.evaluate(POLLS) - polls);
            assertTrue(each2Seconds < 0.2, "scripts take " + each2Seconds + " s of each two seconds");
            browser.screenshot(PICTURES.resolve("page-many-sensors.png"));
            browser.view("Alarms");
            browser.press("main", "Add a rule");
            browser.await("all are offered", "document.querySelector('dialog [name=sensor]')?.length === 1000");
            browser.press("dialog", "Cancel");
            browser.view("Sensors");
            browser.evaluate("const m = document.getElementById('match'); m.value = 'n77'; m.dispatchEvent(new Event('input'))");
            browser.await("some are found", "document.getElementById('sensor-count').textContent === '10 sensors' && location.hash.includes('find=n77')");
            browser.view("Charts");
            browser.press("#charted", "Add a sensor");
            browser.fill("sensor", "n770");
            browser.press("dialog", "Add");
            browser.await("one more line", "document.querySelectorAll('figure .legend li').length === 4 && location.hash.includes(',n770')");
            browser.press("#charted", "n770");
            browser.await("one less", "document.querySelectorAll('figure .legend li').length === 3");
            browser.open("http://" + peer.httpAddress() + "/?wall");
            browser.awaitText("#wall li:last-child", "^Not shown881 more");
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    void anEmptyRecordAWrongClockAndASensorThatGivesNothing() throws IOException {
        try (Browser browser = new Browser(WIDTH, HEIGHT)) {
            PeerProcess peer = peers.start("a");
            Peers.awaitOneGroup(List.of(peer));
            browser.size(WIDTH, HEIGHT, false);
            browser.open("http://" + peer.httpAddress() + "/#sensors=early,late,made");
            browser.await("nothing yet", "document.getElementById('empty').textContent.startsWith('No readings yet.') &&"
                    + HEAD + " === 'a is ready. There are no readings yet.'");
            browser.screenshot(PICTURES.resolve("page-empty.png"));
            PeerProcess other = peers.start("b", "--sensor", "roof=exec:echo '<i>no</i>' >&2; exit 1", "--sensor", "made=mock", "--sensor-interval", "1s",
                    "--sensor", "tank=exec:echo '{\"temperature_c\":21.5}'", "--sensor-option", "tank:shared=true");
            Peers.awaitOneGroup(List.of(peer, other));
            Instant now = Instant.now();
            peer.feed(List.of("DATA|early|1970-01-01T00:00:07Z|20|||co2_ppm=612", "DATA|late|" + now.plusSeconds(7_200) + "|20||"));
            browser.await("a sensor of another host, with its own words", "/^roofno reading yetexec: .*<i>no<.i>.*on b$/"
                    + ".test(document.querySelector('.never[data-sensor=roof]')?.textContent)");
            browser.await("a clock that is ahead", "document.querySelector('[data-sensor=late] .age')?.textContent === 'clock 2 h ahead'");
            browser.await("made-up readings", "document.querySelector('[data-sensor=made] .age')?.textContent.endsWith(' ago · mock')");
            browser.awaitText("[data-sensor=tank] .via", "^$");
            browser.awaitText("[data-sensor=early] .more", "^CO₂ 612 ppm$");
            browser.evaluate("document.querySelector('[data-range=all]').click()");
            browser.await("a clock that was not set", "document.querySelector('[data-sensor=early] .age').textContent === 'clock was not set'");
            browser.await("all times", "document.querySelector('[data-range=all]').getAttribute('aria-pressed') === 'true'");
            assertEquals(false, browser.evaluate("document.getElementById('times').textContent.includes('1970')"), "its times do not count");
            browser.screenshot(PICTURES.resolve("page-troubles.png"));
            browser.evaluate("import('/charts/panel.js').then(m => window.axis = m.panel({kind: 'lines', quantity: 'pressure_hpa', sensors: [{id: 'late',"
                    + " color: '--line0'}]}, {}).prepare({times: [], limits: [], lines: {late: {pressure_hpa: {least: 1013.25, greatest: 1013.25}}}}))");
            assertEquals("Retire", browser.evaluate("Promise.all([import('/model/board.js'), import('/banner/banner.js'), fetch('status').then(r => r.json())])"
                    + ".then(([a, g, s]) => { a.board.alarms.push({host: 'off', kind: 'host', text: 'gone', since: s.peer.time});"
                    + " g.showGroup(s, g.hostsOf(s, [])); a.board.alarms.pop();"
                    + " return document.querySelector('[data-host=off] button')?.textContent ?? 'no row'; })"), "a host that only an alarm misses");
            browser.await("room for labels such as 1013.5 beside a level line", "window.axis >= 6.5 * '1013.5'.length + 14");
            browser.evaluate("import('/banner/banner.js').then(m => { m.steady([{id: 'x', mock_sensors: ['made'], last: 5}]); setTimeout(() =>"
                    + " window.late = JSON.stringify([m.steady([{id: 'x', error: 'no answer'}]), m.steady([])].map(l => l.filter(h => h.id === 'x'))), 20); })");
            browser.evaluate("import('/common/state.js').then(m => m.focusOn('tank'))");
            browser.awaitText("#sensor-facts", "Hostpolled by b");
            browser.await("what a host said holds when it is late", "window.late === '[[{\"id\":\"x\",\"mock_sensors\":[\"made\"]}],"
                    + "[{\"id\":\"x\",\"mock_sensors\":[\"made\"]}]]'");
            assertEquals(List.of(), browser.errors());
        }
    }

    /** Each host gets some, since an input that has given nothing becomes the sentence on top after a while. */
    private static void feed(List<String> lines, List<PeerProcess> hosts) throws IOException {
        for (int i = 0; i < hosts.size(); i++) {
            int end = i + 1 < hosts.size() ? i + 1 : lines.size();
            hosts.get(i).feed(lines.subList(i, end));
            Peers.awaitSameRows(end, hosts);
        }
    }

    /** Four sensors, of which one is silent for three hours, and one at the end. */
    private static List<String> aDay() {
        List<String> lines = new ArrayList<>();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        for (int minutes = 24 * 60; minutes >= 0; minutes -= 4) {
            Instant at = now.minus(Duration.ofMinutes(minutes));
            double w = Math.sin(2 * Math.PI * (at.getEpochSecond() % 86_400 / 86_400.0 - 0.35)) + 0.05 * Math.sin(minutes * 1.7);
            lines.add(String.format(Locale.ROOT, "DATA|attic|%s|%.1f|%.0f|%.1f", at, 21 + 1.5 * w, 46 - 6 * w, 1013 + 2 * Math.cos(minutes / 300.0)));
            lines.add(String.format(Locale.ROOT, "DATA|greenhouse|%s|%.1f|%.0f||co2_ppm=%.0f", at, 26 + 4 * w, 70 - 9 * w, 760 - 210 * w));
            if (minutes < 6 * 60 || minutes > 9 * 60) {
                lines.add(String.format(Locale.ROOT, "DATA|cellar|%s|%.1f|%.0f|", at, 11.5 + 0.6 * w, 80 - 3 * w));
            }
            if (minutes > 45) {
                lines.add(String.format(Locale.ROOT, "DATA|shed|%s|%.1f||", at, 8 + 5 * w));
            }
        }
        return lines;
    }

    /** Moves the mouse over the first chart, or drags it; both are parts of its width. */
    private static void point(Browser browser, double from, double to) {
        String box = "document.querySelector('figure .u-over').getBoundingClientRect()";
        double left = number(browser, box + ".left");
        double width = number(browser, box + ".width");
        browser.mouse(left + from * width, number(browser, box + ".top + 20"), left + to * width);
    }

    private static double number(Browser browser, String expression) {
        return ((Number) browser.evaluate(expression)).doubleValue();
    }

    private static Object legend(Browser browser, String quantity) {
        return browser.evaluate("[...document.querySelectorAll('figure[data-quantity=" + quantity + "] .legend li')]"
                + ".map(l => l.querySelector('span').textContent + ' ' + l.querySelector('b').textContent.replace(/^[\\d.]+$/, 'number')).join(', ')");
    }

    /** Until the page has asked that many times more. */
    private static void awaitPolls(Browser browser, int more) {
        browser.evaluate("window.polls = " + POLLS);
        browser.await(more + " more answers", POLLS + " >= polls + " + more);
    }
}
