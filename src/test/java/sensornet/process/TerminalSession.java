package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import sensornet.Needs;

/** A command in a pseudo-terminal, with the test as its user. Java cannot make one, so this needs python3. */
public final class TerminalSession implements AutoCloseable {
    public static final String CTRL_C = "\u0003";
    private static final String SCRIPT = "import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";

    private final Path screen;
    private final Process process;
    private int seen;

    public TerminalSession(Path dir, String... command) throws IOException {
        Needs.unix("a pseudo-terminal");
        screen = Files.createTempFile(dir, "screen", ".txt");
        process = new ProcessBuilder(Stream.concat(Stream.of("python3", "-c", SCRIPT), Stream.of(command)).toList())
                .redirectErrorStream(true).redirectOutput(screen.toFile()).start();
    }

    public String screen() {
        try {
            return new String(Files.readAllBytes(screen), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for these words, after those that were awaited before. */
    public TerminalSession await(String words) {
        return await(words, Await.PATIENCE);
    }

    public TerminalSession await(String words, Duration limit) {
        Await.until("the terminal shows " + words + " in " + screen, limit, () -> screen().indexOf(words, seen) >= 0 || !process.isAlive());
        assertTrue(screen().indexOf(words, seen) >= 0, () -> "no '" + words + "' in\n" + screen());
        seen = screen().indexOf(words, seen) + words.length();
        return this;
    }

    public TerminalSession answer(String question, String answer) throws IOException {
        await(question);
        process.getOutputStream().write((answer.equals(CTRL_C) ? answer : answer + "\r").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        return this;
    }

    public void awaitExit(int code) {
        Await.until("the command of " + screen + " ends", () -> !process.isAlive());
        assertEquals(code, process.exitValue(), this::screen);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
