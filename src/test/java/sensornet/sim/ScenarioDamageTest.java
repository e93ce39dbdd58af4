package sensornet.sim;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** G12: the journals of several hosts are damaged at once, and every row that was shown is still there, once and in its place. */
class ScenarioDamageTest {
    private static final String[] ALL = {"A", "B", "C"};

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("damage.seeds", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyRowSurvives(int seed) {
        Random random = new Random(seed);
        ScenarioGroup group = ScenarioGroup.inDefaultMode(ALL).withNineRows(ALL);
        int rows = 9;
        for (int step = 0; step < 60; step++) {
            if (step % 20 == 10 && random.nextBoolean()) {
                String restarted = ALL[random.nextInt(ALL.length)];
                group.run(100);
                group.crash(restarted);
                group.start(restarted);
                group.awaitView(ALL);
            }
            int more = 1 + random.nextInt(3);
            group.feed(ALL[random.nextInt(ALL.length)], more);
            rows += more;
            group.awaitDelivered(rows, ALL);
        }
        for (String host : ALL) { // an origin whose every reading is damaged cannot be named
            group.feed(host, 1);
            group.awaitDelivered(++rows, ALL);
        }
        group.run(100);
        List<String> shown = group.rows("A", 1, rows);
        int sound = random.nextInt(2 * ALL.length); // half of the time, none is
        boolean othersGoOn = sound < ALL.length && random.nextBoolean();
        for (int i = 0; i < ALL.length; i++) {
            if (i != sound || !othersGoOn) {
                group.crash(ALL[i]);
            }
            if (i != sound) {
                damage(group.host(ALL[i]).disk(), random);
            }
        }
        group.converge();
        for (String host : ALL) {
            group.same(rows, group.last(host), "rows of " + host);
            group.same(shown, group.rows(host, 1, rows), "rows of " + host);
        }
    }

    /** One bit, or up to five lines of zeros, anywhere but in the last lines. */
    private static void damage(SimDisk disk, Random random) {
        Map<String, byte[]> files = disk.backup();
        byte[] journal = files.get("journal");
        int at = random.nextInt(journal.length - 1_000);
        if (random.nextBoolean()) {
            journal[at] ^= (byte) (1 << random.nextInt(8));
        } else {
            Arrays.fill(journal, at, at + 1 + random.nextInt(500), (byte) 0);
        }
        disk.restore(files);
    }
}
