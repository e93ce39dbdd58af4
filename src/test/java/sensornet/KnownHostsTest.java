package sensornet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sensornet.replication.group.Settings.Seed;

/** What the file {@code known-hosts} gives back, for seeded random hosts. */
class KnownHostsTest {
    private static final int SEEDS = 200;

    private static Map<String, Seed> hosts(Random random, int count) {
        Map<String, Seed> hosts = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            String address = random.nextBoolean() ? "10.0." + random.nextInt(256) + "." + random.nextInt(256)
                    : "fd00:0:0:0:0:0:0:" + Integer.toHexString(random.nextInt(65_536));
            hosts.put("Pi" + "._-".charAt(random.nextInt(3)) + i, new Seed(address, 1 + random.nextInt(65_535)));
        }
        return hosts;
    }

    private static List<Map.Entry<String, Seed>> read(byte[] file) {
        return List.copyOf(KnownHosts.parse(file, "lab").entrySet());
    }

    @Test
    void parsingReturnsTheGroupsNewestSixteenHostsInOrder() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Map<String, Seed> own = hosts(random, random.nextInt(40));
            String file = KnownHosts.text(own, "lab") + KnownHosts.text(hosts(random, 3), "old-lab");
            assertEquals(own.entrySet().stream().skip(Math.max(0, own.size() - 16)).toList(), read(file.getBytes(UTF_8)), "seed " + seed);
        }
    }

    @Test
    void truncatedFileYieldsOnlyTheHostsOnCompleteLines() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Map<String, Seed> own = hosts(random, 1 + random.nextInt(16));
            String whole = KnownHosts.text(own, "lab");
            String written = whole.substring(0, random.nextInt(whole.length()));
            byte[] withZeros = Arrays.copyOf(written.getBytes(UTF_8), written.length() + random.nextInt(3));
            long lines = written.chars().filter(each -> each == '\n').count();
            assertEquals(own.entrySet().stream().limit(lines).toList(), read(withZeros), "seed " + seed);
        }
    }
}
