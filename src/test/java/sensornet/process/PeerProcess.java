package sensornet.process;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/** One real {@code java -jar target/peer.jar}; seen from outside only, as a user sees it. */
public final class PeerProcess {
    public static final Path JAR = Path.of("target", "peer.jar");
    private static final Pattern VIEW =
            Pattern.compile("Updated group view: view_id=(\\S+) leader=(\\S+) members=\\[(.*)]");

    /** A line {@code Updated group view} of the log. */
    public record ViewLine(String viewId, String leader, List<String> members) {
    }

    /**
     * How the process is started.
     *
     * @param command one that starts it, such as {@code ip netns exec}
     * @param jvm options for Java
     * @param program what Java runs
     */
    public record Launch(List<String> command, List<String> jvm, List<String> program) {
        public static final Launch PLAIN = new Launch(List.of(), Java.options("-Xmx64m"));

        public Launch(List<String> command, List<String> jvm) {
            this(command, jvm, List.of("-jar", JAR.toString()));
        }

        /** Another program than the present one. */
        public static Launch of(String... program) {
            return new Launch(List.of(), PLAIN.jvm, List.of(program));
        }

        public static Launch by(String... command) {
            return new Launch(List.of(command), PLAIN.jvm);
        }

        /** The current program, with additional options for Java. */
        public static Launch with(String... jvm) {
            return new Launch(List.of(), Peers.with(PLAIN.jvm, jvm));
        }
    }

    private final String id;
    private final Path dataDir;
    private final Path logDir;
    private final Path console;
    private final Path errors;
    private final Process process;
    private final BufferedWriter stdin;

    PeerProcess(String id, Path dataDir, Path logDir, Path output, Launch launch, List<String> options, Map<String, String> environment) {
        this.id = id;
        this.dataDir = dataDir;
        this.logDir = logDir;
        this.console = output.resolve(id + ".out");
        this.errors = output.resolve(id + ".err");
        if (!Files.exists(JAR)) {
            throw new IllegalStateException(JAR + " is missing: run mvn package before these tests");
        }
        List<String> command = new ArrayList<>(launch.command);
        command.add(javaCommand());
        command.addAll(launch.jvm);
        // The archive also fits a class path that begins with the jar.
        if (launch.program.stream().anyMatch(word -> word.startsWith(JAR.toString()))) {
            command.addAll(ClassArchive.options());
        }
        command.addAll(launch.program);
        command.addAll(List.of("--peer-id", id, "--data-dir", dataDir.toString(),
                "--log-dir", logDir.toString()));
        command.addAll(options);
        ProcessBuilder builder = Java.withCleanEnvironment(command);
        builder.environment().putAll(environment);
        try {
            Files.createDirectories(output);
            process = builder.redirectOutput(console.toFile()).redirectError(errors.toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stdin = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8));
    }

    public static String javaCommand() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    public String id() {
        return id;
    }

    public Path dataDir() {
        return dataDir;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    // ---- stdin

    /** Blocks while the peer does not read. Lines of several threads do not mix. */
    public synchronized void feed(List<String> lines) throws IOException {
        for (String line : lines) {
            stdin.write(line);
            stdin.write('\n');
        }
        stdin.flush();
    }

    public void endInput() throws IOException {
        stdin.close();
    }

    // ---- signals and exit

    public void kill9() {
        kill9(List.of(this));
    }

    /** As a power cut of the whole room: none of them sees another one die first. */
    public static void kill9(List<PeerProcess> peers) {
        if (OS.WINDOWS.isCurrentOs()) {
            peers.forEach(peer -> peer.process.toHandle().destroyForcibly());
        } else {
            signal("KILL", peers);
        }
        peers.forEach(PeerProcess::exitCode);
    }

    public void terminate() {
        signal("TERM");
    }

    public void hangUp() {
        signal("HUP");
    }

    public void pause() {
        signal("STOP");
    }

    public void resume() {
        signal("CONT");
    }

    public long pid() {
        return process.pid();
    }

    private void signal(String name) {
        signal(name, List.of(this));
    }

    /** With the shell's own kill: a minimal system has no program of that name. */
    private static void signal(String name, List<PeerProcess> peers) {
        Commands.run("sh", "-c", "kill -s " + name + " " + String.join(" ", peers.stream().map(p -> Long.toString(p.pid())).toList()));
    }

    /** Waits for the end. */
    public int exitCode() {
        try {
            if (!process.waitFor(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError(id + " does not end");
            }
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
        return process.exitValue();
    }

    /** For cleaning up: never throws, never waits long. */
    public void destroy() {
        process.destroyForcibly();
        try {
            process.waitFor(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- what it shows

    public List<String> stderr() {
        return lines(errors).stream().map(line -> new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)).toList();
    }

    public List<String> console() {
        return lines(console);
    }

    public List<String> log() {
        return WholeLog.lines(logDir.resolve(id + "_log.txt"));
    }

    /** Whether a log line holds these words, with no longer id or number in the last place. */
    public boolean logged(String words) {
        Pattern pattern = Pattern.compile(Pattern.quote(words) + "(?![A-Za-z0-9_-])");
        return log().stream().anyMatch(line -> pattern.matcher(line).find());
    }

    public void awaitLogged(String words) {
        Await.until(id + " logs: " + words, () -> logged(words));
    }

    /** Host and port of its page, when it has said so. */
    public String httpAddress() {
        awaitLogged("Page, /status and /metrics at");
        return log().stream().filter(l -> l.contains("Page, /status")).reduce((a, b) -> b).orElseThrow()
                .replaceAll(".*https?://([^/]+)/.*", "$1");
    }

    /** Every view it installed, in order. */
    public List<ViewLine> views() {
        List<ViewLine> views = new ArrayList<>();
        for (String line : log()) {
            Matcher m = VIEW.matcher(line);
            if (m.find()) {
                List<String> members = m.group(3).isEmpty() ? List.of() : List.of(m.group(3).split(", "));
                views.add(new ViewLine(m.group(1), m.group(2), members));
            }
        }
        return views;
    }

    /** Null before the first. */
    public ViewLine lastView() {
        List<ViewLine> views = views();
        return views.isEmpty() ? null : views.get(views.size() - 1);
    }

    public WrittenRows csv() {
        return WrittenRows.read(dataDir.resolve(id));
    }

    /** For the failure report. */
    public String describe() {
        StringBuilder s = new StringBuilder("==== ").append(id).append(": ")
                .append(process.isAlive() ? "alive" : "ended with exit code " + process.exitValue())
                .append(", rows in its CSVs: ").append(csv().rowCount())
                .append("\nlast view: ").append(lastView());
        appendTail(s, "stderr", stderr());
        appendTail(s, "console", log().isEmpty() ? lines(console) : List.of());
        appendTail(s, "log", log());
        return s.append('\n').toString();
    }

    private static void appendTail(StringBuilder s, String what, List<String> lines) {
        if (!lines.isEmpty()) {
            s.append("\n-- ").append(what).append(" (last of ").append(lines.size()).append(" lines)");
            lines.subList(Math.max(0, lines.size() - 30), lines.size()).forEach(line -> s.append('\n').append(line));
        }
    }

    private static List<String> lines(Path file) {
        if (!Files.exists(file)) {
            return List.of();
        }
        // ISO-8859-1 takes any bytes: the last line may be half written.
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
