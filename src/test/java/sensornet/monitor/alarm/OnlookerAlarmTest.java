package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.notify.delivery.ChannelSpec;

/** A Pi with a freezer and a channel, and a retired laptop. */
@FullTier
class OnlookerAlarmTest {
    private final AlarmGroup g = new AlarmGroup();
    private final List<ChannelSpec> channels = g.channels;

    private void start(String rule, List<ChannelSpec> ofLaptop) throws RuleException {
        g.start("pi");
        g.channels = ofLaptop;
        g.start("laptop");
        g.reports("pi", "freezer", Rule.TEMPERATURE, -20);
        g.add(rule);
        g.ask((desk, now) -> desk.retire("laptop", false, now));
        g.run(10 * MINUTE);
    }

    private void assertTold(String words) {
        List<String> news = g.news();
        assertTrue(news.stream().anyMatch(line -> line.startsWith("raised") && line.contains(words)), news.toString());
    }

    @ParameterizedTest
    @CsvSource({"freezer above -15, pi, laptop", "freezer above -15, laptop, pi", "freezer silent for 1m, pi, laptop",
        "freezer silent for 1m, laptop, pi", "host pi missing for 30s, laptop, pi"})
    void retiredLaptopThatLeavesAndRejoinsTheNetworkCausesNoMessage(String rule, String leader, String other) throws RuleException {
        start(rule, List.of());
        for (long trip : new long[] {3 * MINUTE, 3 * MINUTE, 3 * MINUTE, 3 * MINUTE, 3 * HOUR}) {
            g.cut(List.of("pi"), List.of("laptop"));
            g.run(trip);
            assertEquals(rule.startsWith("freezer") ? 1 : 0, g.board("laptop").quiet().size(), "its own page must not look well");
            g.merge(leader, other);
            g.run(MINUTE);
            assertEquals(List.of(), g.news());
        }
    }

    @Test
    void returningLaptopWaitsForHostsToReconnectBeforeReportingAFailedHost() throws RuleException {
        g.start("slow", "dead");
        start("freezer above -15", List.of());
        g.cut(List.of("pi", "slow", "dead"), List.of("laptop"));
        g.run(3 * MINUTE);
        g.freeze("dead");
        g.merge("laptop", "pi");
        g.view("laptop", "pi", "slow");
        assertEquals(List.of(), g.news());
        g.run(2 * MINUTE);
        assertTold("Host dead has been missing");
    }

    @Test
    void laptopRestartOnAnotherNetworkIsNotReportedAsAPowerFailure() throws RuleException {
        start("freezer above -15", List.of());
        g.cut(List.of("pi"), List.of("laptop"));
        g.run(HOUR);
        g.restartAlone("laptop");
        g.run(5 * MINUTE);
        g.merge("pi", "laptop");
        g.run(5 * MINUTE);
        assertEquals(List.of(), g.news());
    }

    @Test
    void powerFailureThatOnlyTheRetiredLaptopSurvivesIsReportedAfterwards() throws RuleException {
        start("freezer above -15", List.of());
        g.kill("pi");
        g.run(HOUR);
        g.channels = channels;
        g.start("pi");
        g.run(2 * MINUTE);
        assertTold("recorded nothing");
    }

    @Test
    void retiredLaptopWithAChannelReportsAFailedHost() throws RuleException {
        start("freezer above -15", channels);
        g.kill("pi");
        g.run(3 * MINUTE);
        assertTold("Host pi has been missing");
    }

    @Test
    void disconnectedLaptopRaisesSilenceAlarmsOnlyForItsOwnSensors() throws RuleException {
        start("* silent for 1m", List.of());
        g.reports("laptop", "box", Rule.TEMPERATURE, 4);
        g.cut(List.of("pi"), List.of("laptop"));
        g.run(5 * MINUTE);
        g.stops("box");
        g.run(5 * MINUTE);
        assertEquals(List.of("box"),
                g.member("laptop").watcher.book.raised.all().stream().map(alarm -> alarm.value().source().sensor()).toList());
    }

    @Test
    void missingHostAlarmFromARetiredLaptopNotesThatTheLaptopMayBeAway() throws RuleException {
        start("freezer above -15", channels);
        g.cut(List.of("pi"), List.of("laptop"));
        g.run(3 * MINUTE);
        assertTold("(as seen from laptop, which may have been away). That leaves 1 sensor unwatched: freezer");
    }

    @Test
    void retiredLaptopThatIsTheOnlyKnownHostIsNotTreatedAsDisconnectedFromItsGroup() throws RuleException {
        g.channels = List.of();
        g.start("laptop");
        g.ask((desk, now) -> desk.retire("laptop", false, now));
        g.run(MINUTE);
        assertTrue(g.member("laptop").watcher.presence.isObserver("laptop") && !g.member("laptop").watcher.presence.isAway());
    }
}
