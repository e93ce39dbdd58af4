package sensornet;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.replication.group.Settings.Seed;

/** Fuzz target: the file {@code known-hosts}. */
public final class KnownHostsFuzz {
    private KnownHostsFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        Map<String, Seed> hosts = KnownHosts.parse(input, "lab");
        if (hosts.size() > 16) {
            throw new AssertionError("too many hosts: " + hosts);
        }
        if (!KnownHosts.parse(KnownHosts.text(hosts, "lab").getBytes(StandardCharsets.UTF_8), "lab").equals(hosts)) {
            throw new AssertionError("written and read again, these are other hosts: " + hosts);
        }
    }

    public static List<byte[]> seeds() {
        return Stream.of("lab attic 192.168.7.10 4711\nlab pi-2.b fd00:0:0:0:0:0:0:1 65535\n", "other a 10.0.0.1 1\nlab b 10.0.0.2 47")
                .map(seed -> seed.getBytes(StandardCharsets.UTF_8)).toList();
    }
}
