package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;
import static sensornet.monitor.alarm.AlarmGroup.SECOND;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.Selector;

/** Names are given and taken back while rules watch the sensors. */
class RenamedAlarmTest {
    private static final List<String> IDS = List.of("p1", "p2", "p3");

    private final GivenNames names = new GivenNames();

    private static AlarmGroup group(GivenNames names) {
        AlarmGroup group = new AlarmGroup();
        group.names = names;
        return group.start("c");
    }

    @Test
    void earlierWarmReadingRaisesAnAlarmOnceItsFieldIsMappedToTemperature() throws RuleException {
        AlarmGroup g = group(names);
        g.reports("c", "other", "freezer_temp", -20);
        g.add("* freezer_temp above -15");
        g.record("c", "freezer", g.wall("c"), Rule.TEMPERATURE, -3.5);
        g.run(SECOND);
        assertEquals(List.of(), g.news());
        names.chooseAsTemperature("freezer_temp");
        g.member("c").wake();
        g.run(5 * SECOND);
        assertEquals(List.of("freezer"), g.received.stream().map(Notice::sensor).toList());
    }

    @Test
    void removingAReplacementProbeEndsItsAlarmAndReportsTheOldProbeAsSilent() throws RuleException {
        AlarmGroup g = group(names);
        g.reports("old", -20);
        names.give("old", "Freezer");
        g.add("Freezer above -15");
        g.run(5 * MINUTE);
        g.stops("old");
        names.give("new", "Freezer");
        g.run(SECOND);
        g.reports("new", 4);
        g.run(MINUTE);
        assertEquals(List.of("raised: Freezer is at 4 °C, above -15 °C since 03:05"), g.news());

        names.give("new", null);
        g.run(MINUTE);
        assertEquals(List.of("cleared: The alarm for new has ended without an all-clear: its rule does not name it any more",
                "raised: Freezer has been silent since 03:05; it was last at -20 °C (silence limit 1 min)"),
                g.news().stream().map(text -> text.replaceFirst(" after .* without", " without")).toList());
    }

    @Test
    @Tag("long")
    void alarmRaisedAgainAfterRenamingBackGetsANewMessageKey() throws RuleException {
        AlarmGroup g = group(names);
        g.reports("p1", 9);
        names.give("p1", "A1");
        g.add("A* above 5");
        for (String name : List.of("B", "A1", "B", "A1")) {
            g.run(HOUR / 2);
            names.give("p1", name);
        }
        g.run(MINUTE);
        assertEquals(5, g.received.stream().map(Notice::key).distinct().count(), () -> g.news().toString());
    }

    @Test
    void patternRuleIgnoresAProbeWhoseIdEqualsTheNameOfAMatchingSensor() throws RuleException {
        AlarmGroup g = group(names);
        g.reports("p1", 1);
        names.give("p1", "fridge");
        g.add("p* above 5");
        g.stops("p1");
        g.reports("fridge", 9);
        assertEquals(List.of(), g.news(), "these names say that the rule is not about the id fridge");
    }

    @Test
    @Tag("long")
    void randomRenamesSendFewMessagesAndLeaveAlarmsOpenExactlyForOutOfRangeSensors() throws RuleException {
        for (long seed = 1; seed <= 60; seed++) {
            try {
                assertConsistentAfterRandomRenames(new Random(seed));
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static void assertConsistentAfterRandomRenames(Random random) throws RuleException {
        GivenNames names = new GivenNames();
        AlarmGroup g = group(names);
        IDS.forEach(id -> g.reports(id, 1));
        names.give("p1", "A");
        String rule = random.nextBoolean() ? "A above 5" : "* above 5";
        g.add(rule);
        int steps = 12;
        for (int step = 0; step < steps; step++) {
            String id = IDS.get(random.nextInt(IDS.size()));
            switch (random.nextInt(4)) {
                case 0 -> names.give(id, null);
                case 1 -> names.give(id, random.nextBoolean() ? "A" : "B");
                case 2 -> g.stops(id);
                default -> g.reports(id, random.nextBoolean() ? 1 : 9);
            }
            g.run(MINUTE + random.nextInt(60_000));
        }
        assertTrue(g.received.size() <= 2 * steps, () -> g.news().toString());

        Map<String, Integer> values = new HashMap<>();
        for (String id : IDS) {
            g.reports(id, values.computeIfAbsent(names.name(id), name -> random.nextBoolean() ? 1 : 9));
        }
        g.run(HOUR / 2);
        Selector subject = new Selector(rule.substring(0, 1), rule.startsWith("A") ? "p1" : "");
        Set<String> bad = IDS.stream().filter(id -> names.selects(subject, id)).map(names::name).filter(name -> values.get(name) > 5)
                .collect(Collectors.toSet());
        Map<String, Notice> last = new HashMap<>();
        g.received.forEach(notice -> last.put(notice.alarm(), notice));
        assertEquals(g.received.size(), g.received.stream().map(Notice::key).distinct().count(), () -> g.news().toString());
        assertEquals(bad, last.values().stream().filter(notice -> notice.state() != Notice.State.CLEARED)
                .map(notice -> names.name(notice.sensor())).collect(Collectors.toSet()), () -> names.byId + " " + g.news());
    }
}
