package sensornet.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** {@code scripts/chaos.sh}: exit code 0 if all guarantees held, 1 if not, 2 if it cannot run. */
final class Chaos {
    static final int PER_SECOND = 40;
    /** Seconds. What is younger has to be at all peers before it can leave. */
    private static final int LEAST_KEPT = 120;

    private Chaos() {
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        double minutes = 5;
        long seed = 1;
        String mode = "default";
        int perSecond = PER_SECOND;
        int keepForSeconds = 0;
        boolean tls = false;
        try {
            for (int i = 0; i < args.length; i++) {
                switch (args[i]) {
                    case "--minutes" -> minutes = Double.parseDouble(args[++i]);
                    case "--seed" -> seed = Long.parseLong(args[++i]);
                    case "--mode" -> mode = args[++i];
                    case "--rate" -> perSecond = Integer.parseInt(args[++i]);
                    case "--keep-for" -> keepForSeconds = Integer.parseInt(args[++i]);
                    case "--tls" -> tls = true;
                    default -> throw new IllegalArgumentException(args[i]);
                }
            }
            if (!List.of("default", "quorum").contains(mode) || !(minutes >= 0.3 && minutes <= 10_000)
                    || perSecond < 1 || perSecond > 1000 || keepForSeconds != 0 && keepForSeconds < LEAST_KEPT) {
                throw new IllegalArgumentException(String.join(" ", args));
            }
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            fail("not understood: " + e.getMessage() + ". Usage: scripts/chaos.sh --minutes M (0.3 or more) --seed S "
                    + "[--mode default|quorum] [--rate READINGS_A_SECOND_AT_EACH_HOST] [--keep-for SECONDS (" + LEAST_KEPT + " or more)]"
                    + " [--tls]");
        }
        String impossible = CutNetwork.impossible();
        if (impossible != null) {
            fail(impossible);
        }
        ChaosSettings settings = prepare(seed, mode.equals("quorum"), Math.round(minutes * 60_000), perSecond, keepForSeconds, tls);
        ChaosRun run = new ChaosRun(settings, line -> System.out.println(line));
        System.out.println("chaos run, seed " + seed + ", mode " + mode + ", " + minutes + " minutes, process "
                + ProcessHandle.current().pid());
        List<String> violations = run.go();
        run.summary().forEach(System.out::println);
        System.out.println("Report: " + run.reportFile());
        System.exit(violations.isEmpty() ? 0 : 1);
    }

    private static void fail(String line) {
        System.err.println("chaos: " + line);
        System.exit(2);
    }

    /** A directory and jars of its own: a build meanwhile must not change what is running. */
    static ChaosSettings prepare(long seed, boolean quorum, long millis, int perSecond, int keepForSeconds, boolean tls)
            throws IOException {
        Path dir = Path.of("target", "chaos", (quorum ? "quorum-" : "default-") + seed + "-"
                + ProcessHandle.current().pid()).toAbsolutePath();
        ChaosReport.delete(dir);
        Files.createDirectories(dir);
        ChaosSettings settings = new ChaosSettings(seed, quorum, millis, perSecond, keepForSeconds, tls, dir);
        copyTo(settings.jar());
        copyTo(settings.bridges());
        return settings;
    }

    private static void copyTo(Path copy) throws IOException {
        Path jar = Path.of("target").resolve(copy.getFileName());
        if (!Files.exists(jar)) {
            throw new IOException(jar + " is missing: run mvn package first");
        }
        Files.copy(jar, copy, StandardCopyOption.REPLACE_EXISTING);
    }
}
