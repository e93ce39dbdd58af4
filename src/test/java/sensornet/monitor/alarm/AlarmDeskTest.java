package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.AlarmGroup.BEGIN;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.domain.choice.GroupSetting;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.http.AlarmService;
import sensornet.monitor.alarm.book.AlarmBook;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.RuleSuggestion;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.replication.logbook.Edit;

/** Refusals, and trials of a rule. */
class AlarmDeskTest {
    private final AlarmGroup g = new AlarmGroup().start("c", "pi1");

    private void assertRefused(String line, AlarmService.Request request) {
        assertEquals(line, assertThrows(RuleException.class, () -> g.ask(request)).getMessage());
    }

    private List<String> rules() {
        return g.board("c").rules().stream().map(listed -> listed.rule().text()).toList();
    }

    private void addRuleForTwoOfThreeChannels() throws RuleException {
        g.channels = Stream.of("a", "b", "x").map(name -> ChannelSpec.of(name, ChannelSpec.Kind.WEBHOOK, 0)).toList();
        g.start("c").reports("f", 0);
        g.add("f above 5 to a,b");
    }

    @Test
    void ruleWithReorderedChannelsIsNotAddedAgain() throws RuleException {
        addRuleForTwoOfThreeChannels();
        assertThat(g.add("f above 5 to b,a")).endsWith("This rule already exists.");
        g.add("f above 5 to b,a,x");
        g.add("f above 6 to b,a");
        assertEquals(List.of("f above 5 to a,b", "f above 5 to b,a,x", "f above 6 to b,a"), rules());
    }

    @Test
    void editCanReorderTheChannelsOfARule() throws RuleException {
        addRuleForTwoOfThreeChannels();
        g.ask((desk, now) -> desk.put("1", "f above 5 to b,a", null, now));
        assertEquals(List.of("f above 5 to b,a"), rules());
    }

    @Test
    void removingARuleKeepsAStoredRuleThatDiffersOnlyInChannelOrder() throws RuleException {
        addRuleForTwoOfThreeChannels();
        g.member("c").logbook.append("anna", Edit.put(AlarmBook.RULE, "f above 5 to b,a", Map.of()));
        g.ask((desk, now) -> desk.remove("f above 5 to b,a", now));
        assertEquals(List.of("f above 5 to a,b"), rules());
    }

    @Test
    void unknownNameInACommandIsRefusedAndTheClosestMatchSuggested() throws RuleException {
        g.reports("freezer", 0);
        g.reports("c", "tank", "level_pct", 50);
        assertRefused("no sensor matches frezer*: did you mean freezer?", (desk, now) -> desk.put(null, "frezer* above 5", null, now));
        assertRefused("tank has no level: did you mean level_pct?", (desk, now) -> desk.put(null, "tank level below 5", null, now));
        assertRefused("tank has no temperature_c: did you mean level_pct?", (desk, now) -> desk.put(null, "tank below 5", null, now));
        assertRefused("no host matches pi: did you mean pi1?", (desk, now) -> desk.put(null, "host pi missing", null, now));
        assertRefused("no host has a channel named opps: did you mean ops? Otherwise start a peer with --notify opps=URL",
                (desk, now) -> desk.put(null, "freezer above 5 to opps", null, now));
        assertRefused("no host matches pi2: did you mean pi1?", (desk, now) -> desk.retire("pi2", false, now));
        assertRefused("no sensor or host matches tnk: did you mean tank?", (desk, now) -> desk.snooze("tnk", "1h", "", now));
        assertRefused("no alarm is open for freezer: the group has no open alarms",
                (desk, now) -> desk.acknowledge("freezer", "", Double.NaN, now));
        g.add("freezer above -15");
        assertRefused("no alarm is open for freezr: did you mean freezer?", (desk, now) -> desk.acknowledge("freezr", "", Double.NaN, now));
        assertRefused("the group has no rule 'freezer above -16': did you mean 'freezer above -15'?",
                (desk, now) -> desk.remove("freezer above -16", now));
        assertRefused("there is no rule 2 (the group has 1): see peer alarm list", (desk, now) -> desk.remove("2", now));
    }

    @Test
    void theSameRuleInAnotherSpellingIsNotAddedTwice() throws RuleException {
        g.reports("freezer", 0);
        g.add("freezer above 5 for 60s");
        g.add("freezer temperature above 41F for 1m");
        List<Rule> rules = AlarmRecords.rules(g.member("pi1").logbook);
        assertEquals(List.of("freezer above 5 for 60s"), rules.stream().map(Rule::text).toList());
    }

    @Test
    void addingARuleListsTheMonitoredValuesAndTheUnmonitoredTemperatures() throws RuleException {
        g.record("c", "fz", BEGIN - 2 * HOUR, "probe_f", -4);
        g.reports("c", "fz", "dew_point_c", 3);
        g.reports("c", "fz", "door", 1);
        g.reports("fz", 21.5);
        assertEquals(List.of("Monitoring the temperature of fz (now 21.5 °C).",
                "This rule does not monitor the temperature 'probe_f' of fz (2 h ago -4 °F)."),
                judging("fz above 25"));
        assertEquals(List.of("Monitoring the temperature 'probe_f' of fz (2 h ago -4 °F).",
                "This rule does not monitor the temperature of fz (now 21.5 °C)."),
                judging("f* probe_f above 5"));
        assertEquals(List.of("Monitoring the door of fz (now open)."), judging("fz open"));
        assertEquals(List.of(), judging("fz silent for 1h"));
    }

    @Test
    void addingARuleShowsTheNewestValueOfTheSensor() throws RuleException {
        g.record("c", "fz", BEGIN - 2 * HOUR, "temperature_c", -19);
        g.reports("fz", -3);
        assertEquals(List.of("Monitoring the temperature of fz (now -3 °C)."), judging("fz above 0"));
    }

    private List<String> judging(String rule) throws RuleException {
        return g.add(rule).lines().filter(line -> line.startsWith("Monitoring ") || line.startsWith("This rule does not monitor "))
                .toList();
    }

    private List<RuleTrial.Ring> trial(String rule) throws RuleException {
        return RuleTrial.run(RuleParser.parse(rule), List.of(), BEGIN - 30 * 24 * HOUR, g.lookback("c"), g.member("c").now()).rings();
    }

    @Test
    void testingARuleAgainstTheHistoryListsWhenItWouldHaveRaisedAlarms() throws RuleException {
        long day = BEGIN - 24 * HOUR;
        g.reports("s", 9);
        for (int minute = 0; minute < 120; minute++) { // older than the row before them, as after an import
            g.record("c", "s", day + minute * MINUTE, Rule.TEMPERATURE,
                    minute >= 10 && minute < 15 ? 20 : minute >= 60 && minute < 90 ? minute : 0);
        }
        assertEquals(List.of(new RuleTrial.Ring("s", day + HOUR, day + 80 * MINUTE, day + 90 * MINUTE, 89)), trial("s above 8 for 20m"));
        assertEquals(List.of(20.0, 89.0, 9.0), trial("s above 8").stream().map(RuleTrial.Ring::worst).toList());
        assertEquals(RuleTrial.OPEN, trial("s above 8").get(2).until());
        assertEquals(List.of(day + 75 * MINUTE), trial("s above 8 during 04:15-05:00 UTC").stream().map(RuleTrial.Ring::rang).toList());
        assertEquals(List.of(new RuleTrial.Ring("s", day + 119 * MINUTE, day + 179 * MINUTE, BEGIN, Double.NaN)), trial("s silent for 1h"));
        assertEquals(List.of(day + 55 * MINUTE), trial("s unchanged for 40m").stream().map(RuleTrial.Ring::rang).toList(),
                "its last value stands for three minutes, and then it is silent");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        free* above 15 | unlikely to raise an alarm, because its limit is far from the current value of -20 °C. Did you mean -15 °C?
        freezer outside 2..8 | Warning: the current value of -20 °C is already below this limit. Check the sign and the unit.
        freezer outside -30..15 | Did you mean -15 °C?
        freezer below -60 | Check the sign and the unit
        freezer above -15 during Mon-Fri UTC | nobody is notified about freezer from Sat 00:00 to Mon 00:00.
        """)
    void addingARuleWarnsIfItsLimitIsFarFromTheCurrentValueOrItsHoursAreRestricted(String rule, String warning) throws RuleException {
        g.reports("freezer", -20);
        String answer = g.add(rule);
        assertTrue(answer.contains(warning), answer);
        assertThat(g.add("freezer above -15 for 1m")).doesNotContain("Warning");
    }

    @Test
    void ruleWhoseDelayDoesNotFitIntoItsHoursIsRefusedButAStoredOneStays() throws RuleException {
        g.reports("freezer", -20);
        String unfit = "freezer above -15 for 3h during 08:00-10:00 UTC";
        assertThat(assertThrows(RuleException.class, () -> g.add(unfit))).hasMessageContaining("shorten the delay");
        g.add("freezer above -15 for 3h during 22:00-02:00 UTC");
        g.add("freezer above -15 for 30h during Sat,Sun UTC");
        g.add("freezer silent for 12h during 20:00-06:00 UTC");
        g.member("c").logbook.append("anna", Edit.put(AlarmBook.RULE, unfit, Map.of()));
        g.settle();
        assertThat(rules()).hasSize(4).contains(unfit);
    }

    @Test
    void aRuleInAGroupWithoutChannelsIsAddedWithAWarning() throws RuleException {
        AlarmGroup other = new AlarmGroup();
        other.channels = List.of();
        other.start("c", "pi1").reports("freezer", -20);
        String answer = other.add("freezer above -15");
        assertTrue(answer.contains("\nWarning: no host has --notify"), answer);
    }

    @Test
    void addingARuleWithoutKeepDataWarnsThatAPowerFailureErasesIt() throws RuleException {
        AlarmGroup other = new AlarmGroup();
        GivenNames names = new GivenNames();
        names.give("p1", "Cold room");
        other.names = names;
        other.withoutKeepData.add("c");
        other.start("c").reports("p1", 4);
        assertEquals("Alarm when Cold room is above 8 °C.\nMonitoring the temperature of Cold room (now 4 °C)."
                + "\nWarning: no host has --keep-data, so a power failure erases this rule.", other.add("Cold room above 8"));
    }

    @Test
    void fahrenheitGroupRequiresUnitsInRulesAndSendsAlarmsInFahrenheit() throws RuleException {
        g.member("c").logbook.append("anna", GroupSetting.UNIT.edit("F"));
        g.reports("fridge", 7.78);
        assertRefused("the group shows °F, so a temperature needs its unit: write 'fridge above 46F' or 'fridge above 46C'",
                (desk, now) -> desk.put(null, "fridge above 46", null, now));
        g.ask((desk, now) -> desk.put(null, "fridge outside 36..46 for 20m", TemperatureScale.F, now));
        for (int minute = -30; minute <= 21; minute++) {
            g.reports("fridge", 7.78 + Math.max(0, minute) / 12.0);
            g.run(MINUTE);
        }
        assertEquals(List.of("raised: fridge is at 49 °F, above 46 °F since 03:31, rising 9 °F an hour"), g.news());
    }

    @Test
    void ruleIsSuggestedOnlyForSensorsWithEnoughHistory() throws RuleException {
        for (int minute = -3 * 24 * 60; minute < 0; minute += 5) { // it defrosts for a quarter of an hour
            g.record("c", "freezer", BEGIN + minute * MINUTE, Rule.TEMPERATURE, Math.floorMod(minute, 480) < 15 ? -8 : -19.4);
            g.record("c", "fridge", BEGIN + minute * MINUTE, Rule.TEMPERATURE, 4.5 + Math.sin(minute / 100.0));
        }
        g.reports("new", 4);
        List<RuleSuggestion> all = RuleTrial.suggest("*", TemperatureScale.C, g.lookback("c"), g.member("c").now());
        assertEquals(Arrays.asList("freezer above -16 for 90m", "fridge outside 1..8 for 60m", null),
                all.stream().map(RuleSuggestion::rule).toList());
        assertEquals(List.of(), trial(all.get(0).rule()));
        assertThat(all.get(2).text()).contains("too little history");
    }
}
