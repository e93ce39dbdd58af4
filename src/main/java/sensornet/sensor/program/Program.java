package sensornet.sensor.program;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sensornet.base.host.Programs;
import sensornet.base.host.Sandbox;
import sensornet.base.text.Passwords;
import sensornet.sensor.source.Texts;

/** One run of a user's command, in the system's shell and with an empty standard input. */
final class Program {
    /** The time between the polite signal and the forced end: a program may have to reset its radio. */
    private static final long GRACE_MILLIS = 300;
    /** A slow host needs about a second for its first line of stderr, and the failure is logged only once. */
    private static final long STDERR_MILLIS = 2_000;
    private static final int MAX_ERROR = 500;
    /** The exit codes after SIGINT and SIGTERM. */
    private static final Set<Integer> ASKED_TO_STOP = Set.of(130, 143);

    private final String command;
    private final ProgramTree tree;
    private final Process process;
    private final Thread errors;
    private volatile String lastError = "";
    private volatile boolean wasEnded;

    private Program(String command, ProgramTree tree, String threadName, Consumer<String> error) {
        this.command = command;
        this.tree = tree;
        this.process = tree.root();
        errors = new Thread(() -> readErrors(error), threadName + "-stderr");
        errors.setDaemon(true);
        errors.start();
    }

    /**
     * Starts it.
     *
     * @param threadName the thread that reads its stderr gets this name and {@code -stderr}
     * @param error gets each line of stderr on that thread, cut to a length that fits into a log
     */
    static Program start(String command, String threadName, Consumer<String> error) throws IOException {
        boolean windows = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        List<String> shell = windows ? List.of("cmd", "/c", command) : List.of("/bin/sh", "-c", command);
        ProcessBuilder builder = Programs.builder(shell);
        // Python buffers 8 KiB when it prints to a pipe, which would delay readings by hours.
        builder.environment().putIfAbsent("PYTHONUNBUFFERED", "1");
        ProgramTree tree = ProgramTree.start(builder);
        tree.root().getOutputStream().close();
        return new Program(command, tree, threadName, error);
    }

    InputStream stdout() {
        return process.getInputStream();
    }

    /** Waits for the end of the program. False if it has not ended within that time. */
    boolean ended(Duration limit) throws InterruptedException {
        return process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** How the program ended, in words. Call it only after the end. */
    String ending() throws InterruptedException {
        errors.join(STDERR_MILLIS); // not for ever: a child of it may still have the pipe
        return Sandbox.explain("exit code " + process.exitValue() + (lastError.isEmpty() ? ", nothing on stderr"
                : ", stderr " + Texts.error(lastError)));
    }

    /** Ctrl-C, and some service managers, signal a peer's programs together with the peer. */
    boolean wasStoppedByOthers() {
        return !wasEnded && !process.isAlive() && ASKED_TO_STOP.contains(process.exitValue());
    }

    int exitCode() {
        return process.exitValue();
    }

    /**
     * Ends the program if it still runs, and all processes that it has started: politely at first, and
     * {@value #GRACE_MILLIS} ms later by force. Any thread.
     */
    void end() {
        Set<ProcessHandle> running = tree.running();
        if (running.isEmpty()) {
            return;
        }
        wasEnded = true;
        running.forEach(ProcessHandle::destroy);
        long until = System.nanoTime() + GRACE_MILLIS * 1_000_000;
        try {
            for (ProcessHandle handle : running) {
                while (handle.isAlive() && System.nanoTime() < until) {
                    Thread.sleep(5);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.forEach(ProcessHandle::destroyForcibly);
        tree.running().forEach(ProcessHandle::destroyForcibly); // again, for processes that were started meanwhile
    }

    private void readErrors(Consumer<String> error) {
        try (Reader in = new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8))) {
            StringBuilder line = new StringBuilder();
            for (int c = in.read(); c >= 0; c = in.read()) {
                if (c == '\n') {
                    tell(line, error);
                } else if (line.length() < MAX_ERROR) {
                    line.append((char) c);
                }
            }
            tell(line, error);
        } catch (IOException | UncheckedIOException e) {
            // the pipe was closed when the process ended
        }
    }

    private void tell(StringBuilder line, Consumer<String> error) {
        String text = Passwords.remove(Passwords.in(command), line.toString().strip()); // a program may quote its arguments
        line.setLength(0);
        if (!text.isEmpty()) {
            lastError = text;
            error.accept(text);
        }
    }
}
