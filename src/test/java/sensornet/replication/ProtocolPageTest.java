package sensornet.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** From the page to the class, and back. */
class ProtocolPageTest {
    private static final Path SOURCES = Path.of("src/main/java/sensornet");
    private static final Pattern CLASS = Pattern.compile("`([a-z/]+/[A-Z]\\w+)`");

    @Test
    void eachClassBelowAHeadingOfTheProtocolPageNamesThatHeading() throws IOException {
        List<String> missing = new ArrayList<>();
        int found = 0;
        String heading = "";
        for (String paragraph : Files.readString(Path.of("docs/internals/protocol.md")).split("\n\n")) {
            if (paragraph.matches("#+ .*")) {
                heading = paragraph.replaceFirst("#+ ", "");
            }
            Matcher named = CLASS.matcher(paragraph);
            while (named.find()) {
                Path file = SOURCES.resolve(named.group(1) + ".java");
                boolean code = paragraph.startsWith("*Code:*");
                found += code ? 1 : 0;
                if (!Files.exists(file) || code && !words(Files.readString(file)).contains('"' + heading + '"')) {
                    missing.add(heading + ": " + named.group(1));
                }
            }
        }
        assertEquals(List.of(), missing);
        assertTrue(found > 20, "only " + found + " classes were found");
    }

    @Test
    void eachNumberFThatTheCodeNamesIsInTheTable() throws IOException {
        String page = Files.readString(Path.of("docs/internals/protocol.md"));
        Set<String> missing = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
                Matcher number = Pattern.compile("\\bF\\d{1,2}\\b").matcher(Files.readString(file));
                while (number.find()) {
                    if (!page.contains("| " + number.group())) {
                        missing.add(number.group() + " in " + file);
                    }
                }
            }
        }
        assertEquals(Set.of(), missing);
    }

    /** Scenarios are named after the execution that they play, and the files of defects say which rule they remove. */
    @Test
    void theTableNamesWhatHoldsEachRule() throws IOException {
        Map<Integer, String> rows = new TreeMap<>();
        Matcher row = Pattern.compile("(?m)^\\| F(\\d+)[a-d]? \\|.*\\|(.*)\\|$").matcher(Files.readString(Path.of("docs/internals/protocol.md")));
        while (row.find()) {
            rows.merge(Integer.parseInt(row.group(1)), row.group(2), String::concat);
        }
        Set<String> missing = new TreeSet<>();
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test"))) {
            for (Path file : files.filter(f -> f.toString().matches(".*(Test\\.java|resources/defects/.*\\.txt)")).toList()) {
                String name = "`" + file.getFileName().toString().replaceFirst("\\.\\w+$", "") + "`";
                names.add(name);
                String text = Files.readString(file);
                boolean test = file.toString().endsWith(".java");
                String attacks = test ? text : text.lines().filter(line -> line.startsWith("attack:")).findFirst().orElseThrow();
                Matcher held = Pattern.compile(test ? "void f(\\d\\d)[a-d]?[A-Z]" : "F(\\d+)").matcher(attacks);
                while (held.find()) {
                    if (!rows.getOrDefault(Integer.parseInt(held.group(1)), "").contains(name)) {
                        missing.add("F" + held.group(1) + " " + name);
                    }
                }
            }
        }
        assertEquals(Set.of(), missing);
        String named = String.join("", rows.values());
        assertEquals(List.of(), Pattern.compile("`[^`]+`").matcher(named).results().map(MatchResult::group)
                .filter(name -> !names.contains(name)).toList());
    }

    /** A comment without its line ends. */
    private static String words(String source) {
        return source.replaceAll("\\s*\n \\* ", " ");
    }
}
