package sensornet.internal.setup;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.alarm.RuleException;
import sensornet.alarm.RuleParser;
import sensornet.alarm.Selector;
import sensornet.catalog.Catalog;
import sensornet.catalog.CatalogDesk;

/**
 * What the owner wants for one sensor.
 *
 * @param name empty: it stays
 * @param rule empty: its rules stay
 */
public record SensorWish(String id, String name, String rule) {
    /** An open door or a defrost cycle is shorter. */
    private static final String USUAL_DELAY = "20m";

    /** @param taken names of other sensors: two ids with one name would become one sensor */
    public static SensorWish ask(Prompter prompter, String id, String label, Collection<String> taken) throws IOException {
        prompter.say("\nSensor " + id + ": " + label);
        String name = prompter.ask("Its name, such as Freezer 1 (Enter to skip)", "", answer -> {
            if (taken.contains(answer) && !answer.isEmpty()) {
                throw new IllegalArgumentException("another sensor is called so: choose another name");
            }
            if (!answer.isEmpty()) {
                new CatalogDesk(Catalog.EMPTY, Set.of(id)).name(id, answer); // refuses what the peer would refuse
            }
            return answer;
        });
        String limits = prompter.ask("Alarm when it is, such as 'above -15', 'outside 2..8' or 'above 46F' (Enter to skip)", "",
                answer -> answer.isEmpty() ? "" : rule(new Selector(id) + " " + answer.replaceAll("^'|'$", "")));
        String rule = limits.isEmpty() || limits.contains(" for ") ? limits
                : prompter.ask("For how long, before it rings", USUAL_DELAY, answer -> rule(limits + " for " + answer));
        return new SensorWish(id, name, rule);
    }

    private static String rule(String text) {
        try {
            return RuleParser.parse(text).text();
        } catch (RuleException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** The same for a probe that has turned out to have another id. */
    public SensorWish forId(String other) {
        return new SensorWish(other, name, rule.isEmpty() ? "" : new Selector(other) + rule.substring(rule.indexOf(' ')));
    }

    /** The arguments of {@code peer} that carry it out. */
    public List<List<String>> commands() {
        return Stream.of(List.of("name", id, name), List.of("alarm", "add", rule)).filter(words -> !words.contains("")).toList();
    }
}
