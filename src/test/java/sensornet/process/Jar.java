package sensornet.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One of the jar's subcommands, run as a user runs it. */
public final class Jar {
    /** What became of it. */
    public record Ended(int code, String out, String err) {
    }

    private Jar() {
    }

    /** Returns the whole command line, for a test that runs it in a namespace or a terminal. It works in any directory. */
    public static String[] command(String... args) {
        List<String> command = Java.command();
        command.addAll(ClassArchive.options());
        command.addAll(List.of("-jar", PeerProcess.JAR.toAbsolutePath().toString()));
        command.addAll(List.of(args));
        return command.toArray(String[]::new);
    }

    /** Returns what stands for {@code peer} in a shell script. */
    public static String inShell() {
        return Stream.of(command()).map(word -> "'" + word.replace("'", "'\\''") + "'").collect(Collectors.joining(" "));
    }

    /** A process of its own, not waited for. */
    public static Process start(String... args) {
        return startOf("peer.jar", args);
    }

    /** @param jar one of those in {@code target} */
    public static Process startOf(String jar, String... args) {
        return startProgram(Map.of(), List.of("-jar", Path.of("target", jar).toString()), args);
    }

    private static Process startProgram(Map<String, String> environment, List<String> program, String... args) {
        List<String> command = new ArrayList<>(List.of(PeerProcess.javaCommand()));
        command.addAll(PeerProcess.Launch.PLAIN.jvm());
        if (program.contains(PeerProcess.JAR.toString())) {
            command.addAll(ClassArchive.options());
        }
        command.addAll(program);
        command.addAll(Arrays.asList(args));
        ProcessBuilder builder = Java.withCleanEnvironment(command);
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Until it ends. */
    public static Ended run(String... args) {
        return runOf("peer.jar", args);
    }

    /** @param jar one of those in {@code target} */
    public static Ended runOf(String jar, String... args) {
        return runProgram(List.of("-jar", Path.of("target", jar).toString()), args);
    }

    /** @param program what Java runs, such as an earlier release */
    public static Ended runProgram(List<String> program, String... args) {
        return awaitEnd(startProgram(Map.of(), program, args));
    }

    public static Ended runWith(Map<String, String> environment, String... args) {
        return awaitEnd(startProgram(environment, List.of("-jar", PeerProcess.JAR.toString()), args));
    }

    private static Ended awaitEnd(Process process) {
        try {
            process.getOutputStream().close();
            CompletableFuture<String> err = CompletableFuture.supplyAsync(() -> text(process.getErrorStream()));
            String out = text(process.getInputStream());
            return new Ended(process.waitFor(), out, err.join());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String text(java.io.InputStream in) {
        try {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
