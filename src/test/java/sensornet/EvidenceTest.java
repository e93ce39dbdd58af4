package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests and invariants that the manual refers to exist. */
class EvidenceTest {
    private static final Path PAGE = Path.of("docs", "internals", "evidence.md");
    private static final Path TESTS = Path.of("src", "test", "java", "sensornet");

    @Test
    void everyTestThatTheManualNamesExists() throws IOException {
        StringBuilder manual = new StringBuilder(Files.readString(Path.of("CONTRIBUTING.md")));
        try (Stream<Path> files = Files.walk(PAGE.getParent())) {
            for (Path file : files.filter(f -> f.toString().endsWith(".md")).toList()) {
                manual.append(Files.readString(file));
            }
        }
        Set<String> named = find("[`=']([A-Z][a-z]\\w*(?:Test|IT))\\b", manual.toString());
        assertTrue(named.size() > 20, named::toString);
        Set<String> classes;
        try (Stream<Path> files = Files.walk(TESTS)) {
            classes = files.map(f -> f.getFileName().toString().replace(".java", "")).collect(Collectors.toSet());
        }
        named.removeAll(classes);
        assertEquals(Set.of(), named);
    }

    @Test
    void everyInvariantOfTheSimulationIsOnThePageAndNoOther() throws IOException {
        StringBuilder simulation = new StringBuilder();
        try (Stream<Path> files = Files.walk(TESTS.resolve("sim"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                simulation.append(Files.readString(file));
            }
        }
        Set<String> guarantees = find("\"((?:G\\d+|F13|retention|readers)-[a-zA-Z0-9-]+)\"", simulation.toString());
        assertEquals(guarantees, named("`((?:G\\d+|F13|retention|readers)-[a-zA-Z0-9-]+)`"));
    }

    private static Set<String> named(String pattern) throws IOException {
        return find(pattern, Files.readString(PAGE).replaceAll("\\s+", " "));
    }

    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(r -> r.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }
}
