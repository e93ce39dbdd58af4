package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.alarm.Phones.DEPUTY;
import static sensornet.monitor.alarm.Phones.OWNER;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Reads the phones as their owners do, and knows only whether the freezer is thawing and which hosts run. */
final class PhoneJudge {
    private static final long RULE_MS = 5 * AlarmGroup.MINUTE;

    /** What the last message about the freezer's temperature lets its reader believe. */
    private enum Belief { NOTHING, WARM, COLD, UNKNOWN }

    private final Phones phones;
    private final Map<String, Belief> beliefs = new HashMap<>(Map.of(OWNER, Belief.NOTHING, DEPUTY, Belief.NOTHING));
    private final Map<String, Phones.Message> lastWords = new HashMap<>();
    private long networkReturned;
    private boolean areHostsSteady;

    PhoneJudge(Phones phones) {
        this.phones = phones;
    }

    /** No host starts or dies from now until the next check. */
    void networkReturns(long now) {
        networkReturned = now;
        areHostsSteady = true;
    }

    /** Call it when all delays of the rules have passed. */
    void assertPhonesUpToDate(OptionalLong thawBegan, boolean mayAllClearWait, List<String> running, String story) {
        for (String person : List.of(OWNER, DEPUTY)) {
            List<Phones.Message> messages = phones.read(person);
            messages.forEach(message -> read(message, running, story));
            String context = story + "\nthe last word to " + person + ": " + lastWords.get(person);
            if (thawBegan.isEmpty()) {
                assertTrue(beliefs.get(person) != Belief.WARM || mayAllClearWait, context);
            } else if (person.equals(OWNER)) {
                assertEquals(Belief.WARM, beliefs.get(person), context);
            } else if (beliefs.get(person) == Belief.COLD) { // she need not hear of each thaw, but must not be told the opposite
                assertTrue(lastWords.get(person).at() <= Math.max(thawBegan.getAsLong(), networkReturned) + RULE_MS, context);
            }
        }
        areHostsSteady = false;
    }

    private void read(Phones.Message message, List<String> running, String story) {
        boolean mustSpareRunningHosts = areHostsSteady && message.isLoud() && message.at() >= networkReturned;
        for (String host : mustSpareRunningHosts ? running : List.<String>of()) {
            assertFalse(message.text().contains("Host " + host + " has been missing"), story + "\n" + message);
        }
        // The most pressing line comes first.
        for (String line : message.text().split(" \\| ")) {
            Belief belief = beliefOf(line);
            if (belief != Belief.NOTHING) {
                beliefs.put(message.to(), belief);
                lastWords.put(message.to(), message);
                return;
            }
        }
    }

    private static Belief beliefOf(String line) {
        if (line.matches(".*freezer.* (is|was) back at .*")) {
            return line.contains("; but ") ? Belief.UNKNOWN : Belief.COLD;
        }
        if (line.matches(".*The alarm for freezer has ended .*(goes on without .*, which was last|new alarm follows).*")) {
            return Belief.UNKNOWN;
        }
        return line.contains("above -15 °C since") ? Belief.WARM : Belief.NOTHING;
    }
}
