package sensornet.cli.setup;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.alarm.Condition;
import sensornet.alarm.Rule;
import sensornet.alarm.RuleException;
import sensornet.alarm.RuleParser;
import sensornet.alarm.Selector;
import sensornet.alarm.Sentences;
import sensornet.catalog.Catalog;
import sensornet.catalog.CatalogDesk;
import sensornet.internal.quantity.TemperatureScale;

/**
 * What the owner wants for one sensor.
 *
 * @param name empty: it stays
 * @param limits a rule without its sensor; empty: its rules stay
 * @param isChecked whether the limits were held against a value of the sensor
 * @param replaces whether the owner has said that it takes the place of the sensor with that name
 */
record SensorSettings(String id, String name, String limits, boolean isChecked, boolean replaces) {
    /** An open door is shorter. */
    private static final String USUAL_DELAY = "20m";
    /** Outlasts the heating and the recovery of a freezer that defrosts itself. */
    private static final String DEFROST_DELAY = "90m";
    private static final String SOME_SENSOR = "sensor ";

    /**
     * @param taken names of other sensors: two ids with one name would become one sensor
     * @param celsius its present temperature, or null
     */
    static SensorSettings ask(Prompter prompter, String id, String label, Collection<String> taken, Number celsius) throws IOException {
        prompter.say("\nSensor " + id + ": " + label);
        String name = prompter.ask("Sensor name, such as Freezer 1 (Enter to skip)", "", answer -> {
            if (taken.contains(answer) && !answer.isEmpty()) {
                throw new IllegalArgumentException("another sensor already has that name: choose another name");
            }
            if (!answer.isEmpty()) {
                new CatalogDesk(Catalog.EMPTY, Set.of(id)).name(id, answer); // refuses what the peer would refuse
            }
            return answer;
        });
        return new SensorSettings(id, name, askLimits(prompter, celsius), false, false).checked(prompter, celsius);
    }

    /** Asks again while the limits can hardly ring, as when the minus of a freezer is missing. */
    SensorSettings checked(Prompter prompter, Number celsius) throws IOException {
        if (isChecked || celsius == null) {
            return this;
        }
        String text = limits;
        while (!text.isEmpty() && canHardlyRing(parse(text), celsius.doubleValue())
                && !prompter.agrees("'" + text + "' is unlikely to raise an alarm, since the sensor is at " + celsius + " °C. Keep it?",
                        false)) {
            text = askLimits(prompter, celsius);
        }
        return new SensorSettings(id, name, text, true, replaces);
    }

    private static boolean canHardlyRing(Rule rule, double celsius) {
        return rule.quantity().equals(Rule.TEMPERATURE) && rule.condition() instanceof Condition.Limits limits
                && limits.canHardlyRing(celsius);
    }

    private static String askLimits(Prompter prompter, Number celsius) throws IOException {
        String limits = prompter.ask("Alarm limit, such as 'above -15', 'outside 2..8' or 'above 46F' (Enter to skip)", "",
                answer -> answer.isEmpty() ? "" : understood(answer.replaceAll("^'|'$", ""), celsius, prompter));
        if (limits.isEmpty() || limits.contains(" for ")) {
            return limits;
        }
        String delay = prompter.isOnTerminal() && isOfFreezer(parse(limits)) ? askForDefrosts(prompter) : USUAL_DELAY;
        return prompter.ask("Alarm delay", delay, answer -> spelled(limits + " for " + answer));
    }

    /** Repeats a short answer in words, so that a misunderstanding shows at once. */
    private static String understood(String answer, Number celsius, Prompter prompter) {
        String limits = ShortLimits.expand(answer, celsius);
        if (!limits.equals(answer)) {
            TemperatureScale typed = limits.matches("(?i).*[\\d°]F.*") ? TemperatureScale.F : TemperatureScale.C;
            prompter.say("  " + Sentences.describe(parse(limits), "it", typed));
        }
        return spelled(limits);
    }

    private static boolean isOfFreezer(Rule rule) {
        return rule.quantity().equals(Rule.TEMPERATURE) && rule.condition() instanceof Condition.Limits limits && limits.high() <= 0;
    }

    /** Returns the delay to offer. */
    private static String askForDefrosts(Prompter prompter) throws IOException {
        prompter.say("A self-defrosting (no-frost) freezer needs an alarm delay of 90 minutes, or every defrost raises an alarm."
                + "\nA real thaw is then reported 70 minutes later, and a failed probe after an hour instead of 20 minutes.");
        return prompter.agrees("Does this freezer defrost itself?", false) ? DEFROST_DELAY : USUAL_DELAY;
    }

    private static String spelled(String limits) {
        return parse(limits).text().substring(SOME_SENSOR.length());
    }

    static Rule parse(String limits) {
        try {
            return RuleParser.parse(SOME_SENSOR + limits);
        } catch (RuleException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** See {@link Rule#textFor}. */
    static String shown(String rule, String name) {
        try {
            return RuleParser.parse(rule).textFor(name);
        } catch (RuleException e) {
            return rule; // a later release wrote it
        }
    }

    /** The same for a probe that has turned out to have another id. */
    SensorSettings forId(String other) {
        return new SensorSettings(other, name, limits, isChecked, replaces);
    }

    /** The arguments of {@code peer} that carry it out. */
    List<List<String>> commands() {
        return commands(id);
    }

    /** @param called what the sensor is called now. People read the rule, so it has the name; the group ties that to the sensor */
    List<List<String>> commands(String called) {
        String sensor = name.isEmpty() ? called : name;
        String rule = limits.isEmpty() ? "" : new Selector(sensor) + " " + limits;
        return Stream.of(List.of("name", id, name), List.of("alarm", "add", rule)).filter(words -> !words.contains("")).toList();
    }
}
