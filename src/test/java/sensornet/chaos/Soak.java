package sensornet.chaos;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import sensornet.FreePorts;

/** {@code scripts/soak.sh}: a group of three real peers that forgets what is old, for years of its wall clocks. */
final class Soak implements AutoCloseable {
    private static final int KEEP_DAYS = 400;
    private static final int DAY = 86_400;
    private static final double HALF_A_YEAR = 365 / 2.0;
    /** The journal compresses nothing before it has 16 MB, and then copies a part of it. */
    private static final double MOST_DISK = 30e6;
    /** And so much for each reading of so many days: see "Storage and disk space" in docs/reference/operate.md. */
    private static final double MOST_DISK_FOR_A_READING = 80;
    private static final double MOST_DAYS = 1.25 * KEEP_DAYS;
    private static final int MOST_DAYS_A_SECOND = 2;
    private static final int SENSORS_EACH = 3;
    private static final int ROUNDS_A_SECOND = 89;
    private static final int DEED_EVERY_SECONDS = 30;
    private static final int PATIENCE_SECONDS = 180;
    private static final List<String> IDS = List.of("p1", "p2", "p3");
    /** It has an archive, and is never emptied: what leaves the others meanwhile would never come into the archive. */
    private static final String ARCHIVES = IDS.get(0);

    private final Path dir;
    private final WallClock clock;
    private final int port;
    private final long began = System.nanoTime();
    private final long days;
    private final double daysASecond;
    private final Map<String, Process> processes = new ConcurrentHashMap<>();
    private final Map<String, LogTail> logs = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> fed = new ConcurrentHashMap<>();
    private final List<String> troubles = new ArrayList<>();
    private int deeds;
    private int starts;
    private volatile boolean ending;

    private Soak(Path dir, long days, double seconds) throws IOException {
        this.dir = dir;
        this.days = days;
        Files.copy(Path.of("target", "peer.jar"), dir.resolve("peer.jar")); // a build meanwhile must not change what runs
        clock = new WallClock(dir.resolve("clock"), WallClock.library(dir));
        if (clock.environment().isEmpty()) {
            throw new IOException("a clock that runs fast needs a C compiler (cc)");
        }
        long ahead = (long) (days * DAY / seconds);
        daysASecond = (ahead + 1.0) / DAY;
        clock.run(-days * DAY, ahead);
        port = FreePorts.next();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "stop-peers"));
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        double minutes = 40;
        double years = 10;
        try {
            for (int i = 0; i < args.length; i += 2) {
                double value = Double.parseDouble(args[i + 1]);
                switch (args[i]) {
                    case "--minutes" -> minutes = value;
                    case "--years" -> years = value;
                    default -> throw new IllegalArgumentException(args[i]);
                }
            }
            if (!(minutes <= 10_000 && years * 365 > KEEP_DAYS && years * 365 <= minutes * 60 * MOST_DAYS_A_SECOND)) {
                throw new IllegalArgumentException(String.join(" ", args));
            }
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            System.err.println("soak: not understood: " + e.getMessage() + ". Usage: scripts/soak.sh [--minutes M] [--years Y (1.1 or more,"
                    + " and at most M / 3)]");
            System.exit(2);
        }
        Path dir = Path.of("target", "soak").toAbsolutePath();
        ChaosReport.delete(dir);
        Files.createDirectories(dir);
        List<String> troubles;
        try (Soak soak = new Soak(dir, Math.round(years * 365), minutes * 60)) {
            troubles = soak.run();
        }
        troubles.forEach(System.out::println);
        System.out.println(troubles.isEmpty() ? "All is well." : "NOT well. Data and logs are in " + dir);
        if (troubles.isEmpty()) {
            ChaosReport.delete(dir);
        }
        System.exit(troubles.isEmpty() ? 0 : 1);
    }

    private List<String> run() throws IOException, InterruptedException {
        for (String id : IDS) {
            fed.put(id, new AtomicInteger());
            start(id);
        }
        System.out.println("Disk and CSV files: of all three peers, and the most since the line before.");
        System.out.println("date        disk MB   CSV MB      rows     first  members");
        long nextDeed = DEED_EVERY_SECONDS;
        double nextLine = HALF_A_YEAR;
        long most = 0;
        long mostCsv = 0;
        long mostOfAll = 0;
        while (age() < days) {
            Thread.sleep(500);
            long size = size("");
            most = Math.max(most, size);
            mostCsv = Math.max(mostCsv, size(".csv"));
            mostOfAll = Math.max(mostOfAll, size);
            if (age() >= nextLine) {
                SoakRecord held = new SoakRecord();
                held.addCsv(dir.resolve("data").resolve(ARCHIVES));
                ViewLine view = logs.get(ARCHIVES).lastView();
                System.out.printf("%s  %7.1f  %7.1f  %8d  %8d  %s%n", now().toString().substring(0, 10), most / 1e6, mostCsv / 1e6,
                        held.rows(), held.first(), view == null ? "none, it is starting" : view.members());
                nextLine += HALF_A_YEAR;
                most = 0;
                mostCsv = 0;
            }
            double seconds = age() / daysASecond;
            if (seconds > nextDeed && isOneGroup()) {
                nextDeed = (long) seconds + DEED_EVERY_SECONDS;
                disturb();
            } else if (seconds > nextDeed + PATIENCE_SECONDS) {
                troubles.add(now() + ": they do not become one group");
                return troubles;
            }
        }
        long readings = finish();
        double allowed = IDS.size() * (MOST_DISK + MOST_DISK_FOR_A_READING * readings * MOST_DAYS / days);
        System.out.printf("disk: %.1f MB at most; %.1f MB are allowed%n", mostOfAll / 1e6, allowed / 1e6);
        if (mostOfAll > allowed) {
            troubles.add("the disk did not stay flat");
        }
        return troubles;
    }

    /** Days since the beginning. */
    private double age() {
        return (System.nanoTime() - began) / 1e9 * daysASecond;
    }

    /** As the peers have it. */
    private Instant now() {
        return Instant.now().plusSeconds((long) ((age() - days) * DAY));
    }

    private long size(String suffix) {
        long size = 0;
        for (String id : IDS) {
            File[] files = dir.resolve("data").resolve(id).toFile().listFiles((where, name) -> name.endsWith(suffix));
            size += files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
        }
        return size;
    }

    private void start(String id) throws IOException {
        Path console = dir.resolve("console-" + id + "-" + ++starts);
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m",
                "-XX:+UseSerialGC", "-jar", dir.resolve("peer.jar").toString(), "--peer-id", id, "--data-dir",
                dir.resolve("data").toString(), "--log-dir", dir.resolve("logs").toString(), "--broadcast-port", "" + port,
                "--join-timeout", "500ms", "--sensor", "stdin", "--keep-data", "--keep-for", KEEP_DAYS + "d"));
        if (id.equals(ARCHIVES)) {
            command.addAll(List.of("--archive", dir.resolve("archive").toString()));
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(k -> k.startsWith("PEER_") || k.startsWith("JAVA_") || k.startsWith("JDK_JAVA")
                || k.equals("_JAVA_OPTIONS"));
        builder.environment().putAll(clock.environment());
        Process process = builder.redirectErrorStream(true).redirectOutput(console.toFile()).start();
        processes.put(id, process);
        logs.put(id, new LogTail(console));
        Thread feeder = new Thread(() -> feed(id, process.getOutputStream()), "feed-" + id);
        feeder.setDaemon(true);
        feeder.start();
    }

    /** The readings of a sensor are numbered, in the place of the pressure. The time is that of the peer's clock. */
    private void feed(String id, OutputStream stdin) {
        try {
            while (!ending) {
                int n = fed.get(id).incrementAndGet();
                StringBuilder lines = new StringBuilder();
                for (int i = 1; i <= SENSORS_EACH; i++) {
                    lines.append("DATA|").append(id).append('-').append(i).append("||").append(15 + n * 7919L * i % 1000 / 100.0)
                            .append('|').append(40 + n % 300 / 10.0).append('|').append(n).append('\n');
                }
                stdin.write(lines.toString().getBytes(StandardCharsets.US_ASCII));
                stdin.flush();
                LockSupport.parkNanos(1_000_000_000L / ROUNDS_A_SECOND);
            }
        } catch (IOException itsPeerIsGone) {
            // the next one gets the following readings
        }
    }

    private boolean isOneGroup() throws IOException {
        Set<ViewLine> views = new HashSet<>();
        for (LogTail log : logs.values()) {
            log.poll();
            views.add(log.lastView());
        }
        return views.size() == 1 && !views.contains(null) && views.iterator().next().members().size() == IDS.size();
    }

    /** Every second time it hits the leader. */
    private void disturb() throws IOException, InterruptedException {
        String id = deeds % 2 == 0 ? logs.get(ARCHIVES).lastView().leader() : IDS.get(deeds / 2 % IDS.size());
        if (deeds % 3 == 0) {
            leave(id);
        } else {
            processes.get(id).destroyForcibly().waitFor();
            if (deeds % 3 == 1 && !id.equals(ARCHIVES)) {
                ChaosReport.delete(dir.resolve("data").resolve(id));
            }
        }
        deeds++;
        start(id);
    }

    private void leave(String id) throws InterruptedException {
        Process process = processes.get(id);
        process.destroy();
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
            troubles.add(now() + ": " + id + " does not leave, or not with exit code 0");
        }
    }

    /** Returns how many readings there were in all the years. */
    private long finish() throws IOException, InterruptedException {
        for (int i = 0; i < PATIENCE_SECONDS && !isOneGroup(); i++) {
            Thread.sleep(1_000);
        }
        ending = true;
        Thread.sleep(5_000);
        Instant end = now();
        for (String id : IDS) {
            leave(id);
        }
        List<String> verify = new ArrayList<>(List.of("java", "-jar", dir.resolve("peer.jar").toString(), "verify"));
        IDS.forEach(id -> verify.add(dir.resolve("data").resolve(id).toString()));
        Sh.Result verified = Sh.tryToRun(verify.toArray(String[]::new));
        System.out.println(verified.output());
        if (verified.code() != 0) {
            troubles.add("the records are not the same, or not whole");
        }
        SoakRecord all = new SoakRecord();
        all.addArchive(dir.resolve("archive"), end.minusSeconds(KEEP_DAYS * (long) DAY));
        all.addCsv(dir.resolve("data").resolve(ARCHIVES));
        troubles.addAll(all.troubles());
        System.out.println(deeds + " times a peer was stopped, killed or emptied. The archive and the CSV files of " + ARCHIVES
                + " have the readings " + all.first() + " to " + all.last() + "; " + all.lost() + " more were lost with killed peers.");
        try (Stream<Path> consoles = Files.list(dir)) {
            for (Path console : consoles.filter(p -> p.getFileName().toString().startsWith("console-")).sorted().toList()) {
                LogTail log = new LogTail(console);
                log.poll();
                log.bad().forEach(line -> troubles.add(console.getFileName() + ": " + line));
            }
        }
        return all.last();
    }

    @Override
    public void close() {
        ending = true;
        processes.values().forEach(Process::destroyForcibly);
    }
}
