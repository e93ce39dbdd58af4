package sensornet.fuzz;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Jazzer on one target, in a process of its own: it instruments classes and ends the process at a finding. */
final class Jazzer {
    static final String MAIN = "com.code_intelligence.jazzer.Jazzer";
    /** Jazzer reads every jar of its class path at each start. These are the largest of the bridges and the broker, which no target uses. */
    private static final Pattern UNUSED_JAR = Pattern.compile("(kafka|scala|log4j|jackson|caffeine|netty|rxjava|hivemq)[^/\\\\]*\\.jar$");
    /** Detectors for what the program does not use. Each costs time for every class that is loaded. */
    private static final List<String> UNUSED_DETECTORS = List.of("ClojureLangHooks", "Deserialization", "ExpressionLanguageInjection",
            "LdapInjection", "NamingContextLookup", "ScriptEngineInjection", "SqlInjection", "TemplateInjection", "UnsafeSanitizer",
            "XPathInjection");
    private static final Collector<CharSequence, ?, String> AS_PATH = Collectors.joining(File.pathSeparator);
    private static final Path FINDINGS = Path.of("src/test/resources/fuzz");

    private Jazzer() {
    }

    /**
     * @param exit 0 if nothing was found
     * @param output the end of what it said
     */
    record Outcome(int exit, String output) {
        /** It could not even begin: no native library for this system, or agents are not allowed. */
        boolean isUnavailable() {
            return exit != 0 && (output.contains("UnsatisfiedLinkError") || output.contains("AttachNotSupported")
                    || output.contains("ClassNotFoundException: " + MAIN));
        }
    }

    /**
     * When a run ends.
     *
     * @param disabledHooks beside the unused detectors
     */
    record Limit(String option, long seconds, int compilerLevel, List<String> disabledHooks) {
        static Limit ofSeconds(long seconds) {
            return new Limit("-max_total_time=" + seconds, seconds, 4, List.of());
        }

        /**
         * The same work on any machine, where a few seconds can pass with the seeds alone. Too short for the optimising compiler, and for
         * the guide through regular expressions, which finds no fault itself and takes most of the time.
         */
        static Limit ofInputs(int inputs) {
            return new Limit("-runs=" + inputs, 120, 1, List.of("RegexRoadblocks"));
        }
    }

    static List<Path> findings(FuzzTarget target) {
        Path directory = FINDINGS.resolve(target.label());
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * @param directory gets the corpus
     * @param found where a finding goes
     */
    static Outcome run(FuzzTarget target, Path directory, Path found, Limit limit) throws IOException, InterruptedException {
        Path corpus = Files.createDirectories(directory.resolve("corpus"));
        Path seeds = Files.createDirectories(directory.resolve("seeds"));
        Files.createDirectories(found);
        int n = 0;
        for (byte[] seed : target.seeds.get()) {
            Files.write(seeds.resolve("seed-" + n++), seed);
        }
        for (Path finding : findings(target)) {
            Files.copy(finding, seeds.resolve(finding.getFileName()), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        }
        Stream<String> disabled = Stream.concat(UNUSED_DETECTORS.stream(), limit.disabledHooks().stream());
        Path log = directory.resolve("log");
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=" + limit.compilerLevel(), "-cp", classPath(),
                MAIN, "--target_class=" + target.type.getName(), "--instrumentation_includes=sensornet.**",
                "--custom_hook_includes=sensornet.**", "--reproducer_path=" + directory,
                "--disabled_hooks=" + disabled.map("com.code_intelligence.jazzer.sanitizers."::concat).collect(AS_PATH),
                "-artifact_prefix=" + found + "/", limit.option(), "-max_len=" + target.maxLength,
                "-timeout=20", "-rss_limit_mb=0", "-print_final_stats=1", "-seed=1", corpus.toString(),
                seeds.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            if (!process.waitFor(limit.seconds() + 120, TimeUnit.SECONDS)) {
                return new Outcome(-1, "did not end\n" + tail(log));
            }
            return new Outcome(process.exitValue(), tail(log));
        } finally {
            process.destroyForcibly();
        }
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).filter(UNUSED_JAR.asPredicate().negate())
                .collect(AS_PATH);
    }

    private static String tail(Path log) throws IOException {
        List<String> lines = Files.readAllLines(log, java.nio.charset.StandardCharsets.ISO_8859_1);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size()));
    }
}
