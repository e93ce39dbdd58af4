package sensornet.chaos;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a chaos run is asked to do.
 *
 * @param millis of plan time
 * @param perSecond readings fed to each host
 * @param keepForSeconds after which readings leave the record; 0: never
 * @param tls whether peers and readers use TLS
 * @param dir for everything the run writes
 */
record ChaosSettings(long seed, boolean quorum, long millis, int perSecond, int keepForSeconds, boolean tls, Path dir) {
    static final String HEAP = "-Xmx64m";
    /** Resident memory of a peer above which it counts as not bounded, in MiB. */
    static final int MAX_RSS_MIB = 300;
    /** Short, so that much happens in a minute. */
    static final int HEARTBEAT_TIMEOUT_MS = 1500;

    String mode() {
        return quorum ? "quorum" : "default";
    }

    /** The run's own copy. */
    Path jar() {
        return dir.resolve("peer.jar");
    }

    /** The same with the bridges. */
    Path bridges() {
        return dir.resolve("peer-bridges.jar");
    }

    /** For any program on that host. */
    List<String> tlsOptions(int host) {
        Path name = dir.resolve("p" + host);
        return tls ? List.of("--tls-keystore", name + ".p12", "--tls-password-file", name + ".password") : List.of();
    }

    List<String> peerOptions(int host) {
        List<String> options = new ArrayList<>(List.of("--bind", CutNetwork.INTERFACE, "--http-bind", CutNetwork.INTERFACE, "--sensor",
                "stdin", "--heartbeat-interval", "300ms", "--heartbeat-timeout", HEARTBEAT_TIMEOUT_MS + "ms", "--election-timeout", "1s",
                "--join-timeout", "500ms"));
        if (!tls) {
            options.add("--key-file=none");
        }
        if (quorum) {
            options.addAll(List.of("--quorum", Integer.toString(ChaosPlan.QUORUM)));
        }
        if (trims()) {
            options.addAll(List.of("--keep-for", keepForSeconds + "s"));
        }
        return concat(options, tlsOptions(host));
    }

    boolean trims() {
        return keepForSeconds > 0;
    }

    /** By how much a clock is wrong: with {@link #trims} too little to make readings old, or the peers would trust no clock. */
    long clockError(long seconds) {
        return trims() ? seconds % (keepForSeconds / 20) : seconds;
    }

    List<String> java() {
        return java(jar());
    }

    /** Runs that jar, with little memory. */
    List<String> java(Path jar) {
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), HEAP, "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-Xshare:auto", "-jar", jar.toString());
    }

    static List<String> concat(List<String> a, List<String> b) {
        return java.util.stream.Stream.concat(a.stream(), b.stream()).toList();
    }

    static List<String> concat(List<String> a, List<String> b, List<String> c) {
        return concat(concat(a, b), c);
    }
}
