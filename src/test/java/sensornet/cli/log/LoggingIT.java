package sensornet.cli.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import sensornet.cli.PeerCommand;
import sensornet.process.Await;
import sensornet.process.Java;
import sensornet.process.WholeLog;

/** In processes of their own, since a process sets up its logging once. */
class LoggingIT {
    private static final Duration LONGEST_TEST = Duration.ofMinutes(2);

    /** A peer whose run is three log lines, or with a group called "wait" lasts until its input ends. */
    public static final class Program {
        public static void main(String[] args) {
            System.exit(new PeerCommand(config -> {
                LoggerFactory.getLogger("test").info("Peer ID: {}", config.peerId());
                LoggerFactory.getLogger("test").warn("two\nlines", new IllegalStateException("trace"));
                LoggerFactory.getLogger("test").debug("not shown");
                if (config.group().equals("flood")) {
                    for (int i = 0; i < 5_000; i++) {
                        LoggerFactory.getLogger("test").info("line {}", i);
                    }
                    System.out.println("waits");
                    System.in.read();
                }
                if (config.group().startsWith("burst")) {
                    for (int i = Integer.parseInt(config.group().substring("burst".length())); i > 0; i--) {
                        LoggerFactory.getLogger("test").info("line {}", i);
                    }
                    throw new IllegalStateException("end of the burst");
                }
                if (config.group().equals("wait")) {
                    System.out.println("waits");
                    System.in.read();
                    LoggerFactory.getLogger("test").info("last line");
                }
                if (config.group().equals("lines")) {
                    System.out.println("waits");
                    while (System.in.read() >= 0) {
                        LoggerFactory.getLogger("test").info("first line");
                        LoggerFactory.getLogger("test").info("second line");
                    }
                }
                if (config.group().equals("fail")) {
                    throw new IllegalStateException("broken");
                }
                return 0;
            }, System.out, System.err).execute(List.of(args), java.util.Map.of()));
        }
    }

    private record Ended(int code, String out, String err) {
    }

    @TempDir
    Path dir;

    /** The log is packed away at midnight UTC, and these tests count the lines and bytes of one file. */
    @BeforeEach
    void letMidnightPass() {
        LocalTime lastStart = LocalTime.MIDNIGHT.minus(LONGEST_TEST);
        Await.until("midnight has passed", LONGEST_TEST.multipliedBy(2), () -> LocalTime.now(ZoneOffset.UTC).isBefore(lastStart));
    }

    @Test
    void consoleAndFileShowTheSameLinesAndOnlyTheFileHasTraces() throws Exception {
        Ended ended = run(List.of());
        assertEquals(0, ended.code);
        assertEquals("", ended.err);
        List<String> console = ended.out.lines().toList();
        assertEquals(2, console.size(), ended.out);
        assertTrue(console.get(0).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z INFO  \\[main] Peer ID: p"), ended.out);
        assertTrue(console.get(1).endsWith("WARN  [main] two lines"), ended.out);
        List<String> file = Files.readAllLines(logFile());
        assertEquals(console, file.subList(0, 2));
        assertEquals("java.lang.IllegalStateException: trace", file.get(2));
    }

    @Test
    void theLogBeginsAnewUnlessDataIsKept() throws Exception {
        run(List.of());
        long once = Files.size(logFile());
        run(List.of());
        assertEquals(once, Files.size(logFile()));
        run(List.of(), "--keep-data", "--sensor", "none");
        assertEquals(2 * once, Files.size(logFile()));
    }

    @Test
    void aSecondProcessDoesNotTouchTheLogOfTheFirst() throws Exception {
        Process first = start(List.of(), "--group", "wait");
        try {
            while (!"waits".equals(first.inputReader().readLine())) {
                assertTrue(first.isAlive());
            }
            List<String> before = Files.readAllLines(logFile());
            run(List.of());
            List<String> after = Files.readAllLines(logFile());
            assertEquals(before, after.subList(0, before.size()));
            first.getOutputStream().close();
            assertTrue(first.waitFor(20, TimeUnit.SECONDS));
            List<String> end = Files.readAllLines(logFile());
            assertEquals(after, end.subList(0, after.size()));
            assertTrue(end.get(end.size() - 1).endsWith("last line"));
        } finally {
            first.destroyForcibly();
        }
    }

    @Test
    void aFullLogIsPackedAsideAndTheSecondProcessStillDoesNotEmptyTheNewOne() throws Exception {
        Process first = start(List.of("-Dpeer.log.max.size=20KB"), "--group", "flood");
        try {
            while (!"waits".equals(first.inputReader().readLine())) {
                assertTrue(first.isAlive());
            }
            List<String> before = Files.readAllLines(logFile());
            assertTrue(before.get(before.size() - 1).endsWith("line 4999"), before::toString);
            assertTrue(Files.size(logFile()) < 200_000, "size of the log");
            assertEquals(IntStream.range(0, 5_000).mapToObj(i -> "line " + i).toList(), WholeLog.lines(logFile()).stream()
                    .map(line -> line.replaceFirst(".*\\[main] ", "")).filter(line -> line.startsWith("line ")).toList());
            run(List.of());
            List<String> after = Files.readAllLines(logFile());
            assertEquals(before, after.subList(0, before.size()));
        } finally {
            first.destroyForcibly();
        }
        try (var files = Files.list(logFile().getParent())) {
            List<String> names = files.map(f -> f.getFileName().toString()).toList();
            assertTrue(names.stream().anyMatch(name -> name.matches("p_log\\.txt\\.\\d{4}-\\d\\d-\\d\\d\\.0\\.gz")), names::toString);
        }
    }

    @Test
    void aLogThatIsRemovedRenamedOrReplacedIsMadeAnewByTheNextLineWithOneWarning() throws Exception {
        Process peer = start(List.of(), "--group", "lines");
        try {
            BufferedReader out = peer.inputReader();
            awaitLine(out, "waits");
            Path logs = logFile().getParent();
            for (Removal removal : List.<Removal>of(() -> Files.delete(logFile()),
                    () -> Files.move(logFile(), logs.resolve("old")),
                    () -> Files.move(Files.writeString(logs.resolve("edited"), "edited\n"), logFile(), StandardCopyOption.REPLACE_EXISTING),
                    () -> {
                        Files.delete(logFile());
                        Files.delete(logs.resolve(".p_log.txt.lock"));
                        Files.delete(logs.resolve("old"));
                        Files.delete(logs);
                    })) {
                removal.run();
                peer.outputWriter().write("x");
                peer.outputWriter().flush();
                awaitLine(out, "second line");
                List<String> lines = List.of();
                long until = System.nanoTime() + 20_000_000_000L; // the console has each line first
                while (System.nanoTime() - until < 0 && (lines.isEmpty() || !lines.get(lines.size() - 1).endsWith("second line"))) {
                    lines = Files.exists(logFile()) ? Files.readAllLines(logFile()) : List.of();
                }
                lines = lines.stream().filter(l -> !l.equals("edited")).toList();
                assertEquals(3, lines.size(), lines.toString());
                assertTrue(lines.get(0).contains("WARN ") && lines.get(0).contains("was removed or replaced"), lines.toString());
                assertTrue(lines.get(2).endsWith("second line"), lines.get(2));
            }
            // The lock too: a second process must not empty the new file.
            run(List.of());
            assertTrue(Files.readString(logFile()).contains("second line"));
        } finally {
            peer.destroyForcibly();
        }
    }

    private interface Removal {
        void run() throws IOException;
    }

    private static void awaitLine(BufferedReader out, String end) throws IOException {
        String line = out.readLine();
        while (!line.endsWith(end)) { // at the end of the output this fails
            line = out.readLine();
        }
    }

    @Test
    void aFailureShowsNoTraceOnTheConsole() throws Exception {
        Ended ended = run(List.of(), "--group", "fail");
        assertEquals(1, ended.code);
        assertEquals("peer: java.lang.IllegalStateException: broken" + System.lineSeparator(), ended.err);
        assertFalse(ended.out.contains("\tat "), ended.out);
        assertTrue(Files.readString(logFile()).contains("\tat "));
    }

    @Test
    void aLogThatCannotBeWrittenIsExitCodeOneAndOneLine() throws Exception {
        Files.writeString(dir.resolve("logs"), "a file, no directory");
        Ended ended = run(List.of());
        assertEquals(1, ended.code);
        assertEquals("peer: cannot write the log file " + logFile() + " (there is a file with the name of the directory): choose another"
                + " directory with --log-dir" + System.lineSeparator(), ended.err);
        assertEquals("", ended.out);
    }

    @Test
    void aLimitOfTheLogThatIsNotValidIsExitCodeOneAndOneLine() throws Exception {
        Ended ended = run(List.of("-Dpeer.log.max.days=-1"));
        assertEquals(1, ended.code);
        assertEquals(1, ended.err.lines().count(), ended.err);
        assertTrue(ended.err.contains("-Dpeer.log.max.days=-1 is not valid; the default is 14"), ended.err);
    }

    @Test
    void aSetUpOfTheUsersOwnReplacesOurs() throws Exception {
        Path own = Files.writeString(dir.resolve("own.xml"), "<configuration><appender name='A' class='ch.qos.logback.core.ConsoleAppender'>"
                + "<encoder><pattern>own %msg%n%nopex</pattern></encoder></appender><root level='INFO'><appender-ref ref='A'/></root>"
                + "</configuration>");
        assertTrue(run(List.of("-Dlogback.configurationFile=" + own)).out.startsWith("own Peer ID: p"));
        assertFalse(Files.exists(logFile()));
    }

    private Path logFile() {
        return dir.resolve("logs").resolve("p_log.txt");
    }

    @Test
    void readerThatKeepsUpGetsEveryLineOfABurstBeforeTheExit() throws Exception {
        assertEquals(30_002, run(List.of(), "--group", "burst30000").out.lines().count());
    }

    @Test
    void unreadPipeBlocksNeitherLoggingNorTheExit() throws Exception {
        Process process = builder(List.of(), "--group", "burst30000").redirectErrorStream(true).start();
        try {
            Await.until("the process exits", () -> !process.isAlive());
            assertTrue(Files.readString(dir.resolve("logs/p_log.txt")).contains("end of the burst"));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void readerThatFellBehindGetsTheQueuedLinesAtExit() throws Exception {
        Process process = start(List.of(), "--group", "burst9000");
        try {
            BufferedReader err = process.errorReader();
            CompletableFuture.supplyAsync(() -> err.lines().findFirst()).get(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertEquals(9_002, process.inputReader().lines().count());
        } finally {
            process.destroyForcibly();
        }
    }

    private Ended run(List<String> jvm, String... args) throws IOException, InterruptedException {
        Process process = start(jvm, args);
        try {
            process.getOutputStream().close();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(process.waitFor(20, TimeUnit.SECONDS));
            return new Ended(process.exitValue(), out, err);
        } finally {
            process.destroyForcibly();
        }
    }

    private Process start(List<String> jvm, String... args) throws IOException {
        return builder(jvm, args).start();
    }

    private ProcessBuilder builder(List<String> jvm, String... args) throws IOException {
        // Without the test resources, whose logback-test.xml would come first.
        String classes = String.join(java.io.File.pathSeparator, List.of(System.getProperty("java.class.path")
                .split(java.io.File.pathSeparator)).stream().filter(e -> !e.endsWith("test-classes")).toList());
        Path program = Path.of("target", "logging-it");
        List<String> command = Java.command();
        command.addAll(jvm);
        command.addAll(List.of("-cp", copyOfProgram(program) + java.io.File.pathSeparator + classes, Program.class.getName(),
                "--peer-id", "p", "--log-dir", dir.resolve("logs").toString()));
        command.addAll(List.of(args));
        return new ProcessBuilder(command);
    }

    private static Path copyOfProgram(Path root) throws IOException {
        String name = Program.class.getName().replace('.', '/') + ".class";
        Path to = root.resolve(name);
        Files.createDirectories(to.getParent());
        try (var in = LoggingIT.class.getClassLoader().getResourceAsStream(name)) {
            Files.copy(in, to, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        }
        return root;
    }
}
