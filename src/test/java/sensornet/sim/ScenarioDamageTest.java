package sensornet.sim;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sensornet.store.log.JournalLine;

/** G12: the journals of several hosts are damaged at once, and every row that was shown is still there, once and in its place. */
@Tag("long")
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
            if (step % 20 == 15) {
                for (String host : ALL) { // only the sound lines tell whose a sensor is
                    group.feed(host, 4);
                    rows += 4;
                    group.awaitDelivered(rows, ALL);
                }
                rotWhileRunning(group, random);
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
        for (String host : ALL) {
            String journal = new String(group.host(host).disk().backup().get("journal"), StandardCharsets.ISO_8859_1);
            JournalLine line = new JournalLine();
            group.check(host + " has repaired its journal", journal.lines().map(text -> text.getBytes(StandardCharsets.ISO_8859_1))
                    .allMatch(text -> line.parse(text, 0, text.length)));
        }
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

    /** On all hosts at once. None stops, and the view stays. */
    private static void rotWhileRunning(ScenarioGroup group, Random random) {
        group.run(6_000);
        for (String host : ALL) {
            StoreOnDisk disk = (StoreOnDisk) group.host(host).disk();
            byte[] journal = disk.backup().get("journal");
            spoil(journal, random);
            disk.rot(journal);
        }
    }

    private static void damage(SimDisk disk, Random random) {
        Map<String, byte[]> files = disk.backup();
        spoil(files.get("journal"), random);
        disk.restore(files);
    }

    /** One bit, or up to five lines of zeros, anywhere but in the last lines. */
    private static void spoil(byte[] journal, Random random) {
        int at = random.nextInt(journal.length - 1_000);
        if (random.nextBoolean()) {
            journal[at] ^= (byte) (1 << random.nextInt(8));
        } else {
            Arrays.fill(journal, at, at + 1 + random.nextInt(500), (byte) 0);
        }
    }
}
