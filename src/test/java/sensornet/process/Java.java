package sensornet.process;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts another JVM at the lowest cost. Much of the process tests' time goes into such startups. */
public final class Java {
    /** A test's process lives for seconds, too short for the optimising compiler. A small young generation touches fewer pages. */
    private static final List<String> CHEAP = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmn8m", "-XX:-UsePerfData",
            "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

    private Java() {
    }

    /** Returns the command line of a JVM with these additional options and arguments. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(PeerProcess.javaCommand()));
        command.addAll(options(arguments));
        return command;
    }

    static List<String> options(String... additional) {
        return Stream.concat(CHEAP.stream(), Stream.of(additional)).toList();
    }

    /** What the developer's shell sets must not change what is tested, nor add lines to the output. */
    static ProcessBuilder withCleanEnvironment(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.matches("(PEER_|JAVA_|JDK_JAVA).*|_JAVA_OPTIONS"));
        return builder;
    }
}
