package sensornet.chaos;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import sensornet.chaos.ChaosLedger.Source;

/**
 * Checks G3 and G5 in each calm: the record holds what living peers have taken, and what was shown and has a guardian.
 *
 * <p>The check at the end cannot do this for a long run. Every host loses its data within minutes, so by then nobody is left who
 * should have kept a reading that the group lost earlier. And with {@code --keep-for}, such a reading may be too old to be missed.
 */
final class Survival {
    /** A reading may be stamped by a clock that is behind and judged by one that is ahead, each by a twentieth of --keep-for. */
    private static final double SURELY_YOUNG = 0.9;

    private final ChaosLedger ledger;
    private final Violations violations;
    private final int keepForSeconds;
    /** Up to which number each source is looked for in this calm. */
    private final Map<Source, Integer> wanted = new LinkedHashMap<>();
    /** Sources with a violation: no later calm waits for them. */
    private final Set<Source> reported = new HashSet<>();
    /** Of each source, as it was when it was looked for last. */
    private final Map<Source, Count> counts = new HashMap<>();

    /** @param firstMissing the first reading that has to be there and is not; 0 if there is none */
    private record Count(int found, int excused, int firstMissing) {
    }

    /** @param keepForSeconds after which readings leave the record; 0: never */
    Survival(ChaosLedger ledger, Violations violations, int keepForSeconds) {
        this.ledger = ledger;
        this.violations = violations;
        this.keepForSeconds = keepForSeconds;
    }

    /** A calm has begun: what is fed or shown from now on is left to the next one. */
    void begin() {
        wanted.clear();
        ledger.all().stream().filter(s -> !reported.contains(s)).forEach(s -> wanted.put(s, ledger.highest(s)));
    }

    /**
     * Whether all is there. If not, readings that a merge has cut may still be on their way back.
     *
     * @param held the numbers of a source that the CSV files of all peers hold
     * @param nanos the time, of {@link System#nanoTime}
     */
    boolean isComplete(Function<Source, BitSet> held, long nanos) {
        if (keepForSeconds > 0) {
            wanted.keySet().removeIf(s -> (nanos - s.startedNanos) / 1e9 > SURELY_YOUNG * keepForSeconds);
        }
        wanted.forEach((source, upTo) -> counts.put(source, count(source, upTo, held.apply(source))));
        return wanted.keySet().stream().allMatch(s -> counts.get(s).firstMissing == 0);
    }

    /** With --keep-for only stamped readings count: the others are of 2024, and may leave at once. */
    private Count count(Source source, int upTo, BitSet held) {
        int step = keepForSeconds > 0 ? ChaosRow.STAMPED : 1;
        int found = 0;
        int excused = 0;
        int firstMissing = 0;
        for (int number = step; number <= upTo; number += step) {
            if (held.get(number)) {
                found++;
            } else if (ledger.reason(source, number) == null) {
                excused++;
            } else if (firstMissing == 0) {
                firstMissing = number;
            }
        }
        return new Count(found, excused, firstMissing);
    }

    /** The time is over: what {@link #isComplete} missed last is lost. */
    void giveUp() {
        for (Source source : wanted.keySet()) {
            int number = counts.get(source).firstMissing;
            if (number > 0) {
                reported.add(source);
                violations.add(ledger.isAlive(source) ? "G3" : "G5", "number " + number + " of p" + source.host + " run " + source.run
                        + " is missing in a recovery phase, although it " + ledger.reason(source, number));
            }
        }
    }

    /** How many readings were there when they were looked for last. */
    long found() {
        return counts.values().stream().mapToLong(Count::found).sum();
    }

    /** How many had been shown and were gone, together with the data of every peer that had them. */
    long excused() {
        return counts.values().stream().mapToLong(Count::excused).sum();
    }
}
