package sensornet.cli.setup;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.alarm.rule.Sentences;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.CatalogDesk;

/**
 * The name and alarm limits that the user chose for one sensor during setup.
 *
 * @param name the new name, or empty to keep the current name
 * @param limits a rule without its sensor, such as "above -15 for 20m", or empty to keep the current rules
 * @param isChecked whether the limits were checked for plausibility against a reading of the sensor
 * @param replaces whether the user confirmed that this sensor replaces the existing sensor with that name
 */
record SensorSettings(String id, String name, String limits, boolean isChecked, boolean replaces) {
    /** The default alarm delay, which is long enough that opening a door does not raise an alarm. */
    private static final String DEFAULT_DELAY = "20m";
    /** The alarm delay for a self-defrosting freezer, which is longer than its heating and recovery phases together. */
    private static final String DEFROST_DELAY = "90m";
    private static final String PLACEHOLDER_SENSOR = "sensor ";

    /**
     * Asks for a sensor's name and limits.
     *
     * @param taken the names of other sensors, which are rejected because two ids with one name would become one sensor
     * @param celsius the sensor's current temperature, or null if unknown
     */
    static SensorSettings ask(Prompter prompter, String id, String label, Collection<String> taken, Number celsius) throws IOException {
        prompter.say("\nSensor " + id + ": " + label);
        String name = prompter.ask("Sensor name, such as Freezer 1 (Enter to skip)", "", answer -> {
            if (taken.contains(answer) && !answer.isEmpty()) {
                throw new IllegalArgumentException("another sensor already has that name: choose another name");
            }
            if (!answer.isEmpty()) {
                new CatalogDesk(Catalog.EMPTY, Set.of(id)).name(id, answer); // Throws if the name is invalid.
            }
            return answer;
        });
        return new SensorSettings(id, name, askLimits(prompter, celsius), false, false).checked(prompter, celsius);
    }

    /** Asks the user to confirm or retype limits that are unlikely to raise an alarm, such as a freezer limit with no minus. */
    SensorSettings checked(Prompter prompter, Number celsius) throws IOException {
        if (isChecked || celsius == null) {
            return this;
        }
        String text = limits;
        while (!text.isEmpty() && isUnlikelyToAlarm(parse(text), celsius.doubleValue())
                && !prompter.agrees("'" + text + "' is unlikely to raise an alarm, since the sensor is at " + celsius + " °C. Keep it?",
                        false)) {
            text = askLimits(prompter, celsius);
        }
        return new SensorSettings(id, name, text, true, replaces);
    }

    private static boolean isUnlikelyToAlarm(Rule rule, double celsius) {
        return rule.quantity().equals(Rule.TEMPERATURE) && rule.condition() instanceof Condition.Limits limits
                && limits.canHardlyRing(celsius);
    }

    private static String askLimits(Prompter prompter, Number celsius) throws IOException {
        String limits = prompter.ask("Alarm limit, such as 'above -15', 'outside 2..8' or 'above 46F' (Enter to skip)", "",
                answer -> answer.isEmpty() ? "" : expandAndEcho(answer.replaceAll("^'|'$", ""), celsius, prompter));
        if (limits.isEmpty() || limits.contains(" for ")) {
            return limits;
        }
        String delay = prompter.isOnTerminal() && isFreezerRule(parse(limits)) ? askForDefrosts(prompter) : DEFAULT_DELAY;
        return prompter.ask("Alarm delay", delay, answer -> normalized(limits + " for " + answer));
    }

    /** Returns the answer in rule syntax. A shorthand answer is also echoed in words, so that the user can spot a misreading. */
    private static String expandAndEcho(String answer, Number celsius, Prompter prompter) {
        String limits = ShortLimits.expand(answer, celsius);
        if (!limits.equals(answer)) {
            TemperatureScale typed = limits.matches("(?i).*[\\d°]F.*") ? TemperatureScale.F : TemperatureScale.C;
            prompter.say("  " + Sentences.describe(parse(limits), "it", typed));
        }
        return normalized(limits);
    }

    private static boolean isFreezerRule(Rule rule) {
        return rule.quantity().equals(Rule.TEMPERATURE) && rule.condition() instanceof Condition.Limits limits && limits.high() <= 0;
    }

    /** Asks whether the freezer defrosts itself, and returns the alarm delay to suggest. */
    private static String askForDefrosts(Prompter prompter) throws IOException {
        prompter.say("A self-defrosting (no-frost) freezer needs an alarm delay of 90 minutes, or every defrost raises an alarm."
                + "\nA real thaw is then reported 70 minutes later, and a failed probe after an hour instead of 20 minutes.");
        return prompter.agrees("Does this freezer defrost itself?", false) ? DEFROST_DELAY : DEFAULT_DELAY;
    }

    private static String normalized(String limits) {
        return parse(limits).text().substring(PLACEHOLDER_SENSOR.length());
    }

    static Rule parse(String limits) {
        try {
            return RuleParser.parse(PLACEHOLDER_SENSOR + limits);
        } catch (RuleException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Formats a rule for display with {@link Rule#textFor}, or returns it unchanged if it cannot be parsed. */
    static String shown(String rule, String name) {
        try {
            return RuleParser.parse(rule).textFor(name);
        } catch (RuleException e) {
            return rule; // A later release wrote this rule.
        }
    }

    /** Returns a copy of these settings for a probe that turned out to have a different id. */
    SensorSettings forId(String other) {
        return new SensorSettings(other, name, limits, isChecked, replaces);
    }

    /** Returns the {@code peer} commands that apply these settings, each as a list of arguments. */
    List<List<String>> commands() {
        return commands(id);
    }

    /**
     * Returns the commands for a sensor whose current name is {@code currentName}. The rule uses the name instead of the id, because people
     * read it; the group binds that name to the sensor.
     */
    List<List<String>> commands(String currentName) {
        String sensor = name.isEmpty() ? currentName : name;
        String rule = limits.isEmpty() ? "" : new Selector(sensor) + " " + limits;
        return Stream.of(List.of("name", id, name), List.of("alarm", "add", rule)).filter(words -> !words.contains("")).toList();
    }
}
