package sensornet;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sensornet.cli.Subcommands;
import sensornet.cli.common.Opt;
import sensornet.monitor.alarm.rule.RuleParser;

/**
 * The manual's tables name what the code has, and nothing else. Routes, metrics and kinds of findings are read from the sources, because a
 * running peer shows many of them only when something is wrong.
 */
class ManualTest {
    private static final String OPTION = "(?<![\\w-])(--[a-z][a-z-]*)";
    private static final List<CommandSpec> COMMANDS = Subcommands.specs();
    private static final List<String> SOURCES = new ArrayList<>();

    @BeforeAll
    static void readSources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                SOURCES.add(Files.readString(file));
            }
        }
    }

    @Test
    void documentedPeerOptionsAndDefaultsMatchTheCode() throws IOException {
        Set<String> documented = new TreeSet<>();
        for (List<String> row : rows(section("reference/configuration.md", "## Options"))) {
            // A default is a value in code type, a number or "off". Other words describe that there is none.
            String value = find("^(`[^`]+`|\\d+|off)", row.get(1)).stream().findAny().orElse("none").replace("`", "");
            find(OPTION, row.get(0)).forEach(flag -> documented.add(flag + " " + value));
        }
        assertAgree(Stream.of(Opt.values())
                .map(opt -> opt.flag + " " + (opt.byDefault == null ? "none" : opt.byDefault.replace("false", "off")))
                .collect(Collectors.toSet()), documented);
    }

    @Test
    void documentedCommandsMatchTheCode() throws IOException {
        Set<String> documented = new TreeSet<>();
        rows(section("reference/configuration.md", "## Commands")).forEach(row -> documented.addAll(commandsIn(row.get(0))));
        assertAgree(commands().keySet(), documented);
    }

    /** An option stands in its command's row, in the table of those that commands share, or in the section that the row refers to. */
    @Test
    void documentedOptionsOfEachCommandMatchTheCode() throws IOException {
        List<List<String>> rows = rows(section("reference/configuration.md", "## Commands"));
        Map<String, String> elsewhere = Map.of("setup", section("reference/configuration.md", "### Setup options"),
                "import", section("reference/import.md", "# Importing data"),
                "export", section("reference/integrations.md", "## Spreadsheet export"),
                "report", section("reference/reports.md", "## Options"));
        Set<String> shared = new TreeSet<>(Set.of("--help"));
        rows(section("reference/configuration.md", "### Common command options")).forEach(row -> shared.addAll(find(OPTION, row.get(0))));
        Set<String> inCode = new TreeSet<>();
        Set<String> documented = new TreeSet<>();
        commands().forEach((command, spec) -> {
            String first = command.split(" ")[0];
            Set<String> own = spec.options().stream().filter(option -> !option.hidden()).map(OptionSpec::longestName)
                    .collect(Collectors.toSet());
            Set<String> mentioned = find(OPTION, elsewhere.getOrDefault(first, ""));
            mentioned.addAll(shared);
            if (Set.of("setup", "doctor").contains(command)) {
                Stream.of(Opt.values()).forEach(opt -> mentioned.add(opt.flag));
            }
            mentioned.retainAll(own);
            for (List<String> row : rows) {
                if (commandsIn(row.get(0)).contains(command)) {
                    mentioned.addAll(find(OPTION, row.get(0) + " " + row.get(1)));
                }
            }
            // The words of "alarm" share one row, which has the options of them all.
            String label = first.equals("bridge") ? command : first;
            own.forEach(option -> inCode.add(label + " " + option));
            mentioned.forEach(option -> documented.add(label + " " + option));
        });
        assertAgree(inCode, documented);
    }

    @Test
    void documentedHttpRoutesMatchTheCode() throws IOException {
        Set<String> inCode = inSources("serve", "\\bserve(?:Change)?\\(\"(/[^\"]*)\"");
        inCode.addAll(inSources("= \"/", "public static final String \\w+ = \"(/[^\"]*)\""));
        inCode.addAll(inSources("class DeviceRoutes", "\"(/[\\w./]*\\w)/?\""));
        inCode.add("/"); // the page, which also gets all unknown paths
        Set<String> documented = new TreeSet<>();
        rows(section("reference/http-api.md", "# HTTP API"))
                .forEach(row -> documented.addAll(find("[` ](/[a-z0-9./]*)", row.get(0).replace("/SENSOR", ""))));
        assertAgree(inCode, documented);
    }

    @Test
    void documentedMetricsMatchTheCode() throws IOException {
        Set<String> documented = new TreeSet<>(); // without the endings that Prometheus' library adds
        rows(section("reference/configuration.md", "## Metrics"))
                .forEach(row -> documented.addAll(find("`([a-z_]+?)(?:_total|_info)?[`{]", row.get(0))));
        assertAgree(inSources("sensornet_", "\"sensornet_([a-z_]+)\""), documented);
    }

    @Test
    void documentedKindsOfFindingsMatchTheCode() throws IOException {
        String made = "(?:(?:Finding\\.|[ (])(?:trouble|advice)|new Finding)\\(\\s*";
        Set<String> inCode = inSources("Finding", made + "\"([a-z_]*[a-z])\",");
        inCode.addAll(inSources("record DegradedHosts", "[?:] \"([a-z]+_[a-z]+)\""));
        for (String constant : inSources("Finding", made + "(?:\\w+\\.)?([A-Z_]+),")) {
            inCode.addAll(inSources("Finding", "String " + constant + " = \"([a-z_]+)\""));
        }
        Set<String> documented = new TreeSet<>();
        for (String heading : List.of("## Trouble findings", "## Advice findings", "## Additional findings in commands and summaries")) {
            rows(section("reference/findings.md", heading)).forEach(row -> documented.addAll(find("`([a-z_]+)`", row.get(0))));
        }
        assertAgree(inCode, documented);
    }

    @Test
    void traceInTheTourMatchesTheGoldenFile() throws IOException {
        String withoutDiagrams = Files.readString(Path.of("docs", "internals", "tour.md")).replaceAll("(?s)```mermaid\n.*?```\n", "");
        String[] proseAndBlocks = withoutDiagrams.split("```\n");
        assertEquals(Files.readString(Path.of("src/test/resources/golden/textbook-election.txt")), proseAndBlocks[1]);
    }

    @Test
    void exampleCommandsUseOnlyOptionsThatExist() throws IOException {
        Set<String> known = new TreeSet<>(Set.of("--version"));
        Stream.of(Opt.values()).forEach(opt -> known.add(opt.flag));
        commands().values().forEach(spec -> spec.options().forEach(option -> known.addAll(List.of(option.names()))));
        // Up to a pipe or a comment, and without what is quoted: those may hold the options of other programs.
        Set<String> typed = inPages("(?m)^[ $]*(?:sudo )?peer ((?:[^'|#\\n]|'[^'\\n]*')*)").stream()
                .flatMap(line -> find(OPTION, line.replaceAll("'[^']*'", "")).stream()).collect(Collectors.toSet());
        assertTrue(typed.size() > 20, typed::toString);
        assertEquals(List.of(), typed.stream().filter(option -> !known.contains(option)).toList());
    }

    @Test
    void exampleAlarmRulesParseWithoutErrors() throws IOException {
        Set<String> rules = inPages("peer alarm (?:add|try|edit \\d+|edit '[^']*') '([^']*)'");
        assertTrue(rules.size() > 10, rules::toString);
        rules.forEach(rule -> assertDoesNotThrow(() -> RuleParser.parse(rule), rule));
    }

    /** The page lists the top-level packages, and the subpackages of the three parts. */
    @Test
    void documentedPackagesMatchTheCode() throws IOException {
        Set<String> documented = new TreeSet<>();
        for (String heading : List.of("## Packages", "## The replicated log", "## The sensors", "## The monitor")) {
            rows(section("internals/architecture.md", heading)).forEach(row -> documented.addAll(find("`([\\w.]+)`", row.get(0))));
        }
        assertAgree(inSources("package ", "(?m)^package (?:sensornet\\.)?((?:(?:replication|sensor|monitor)\\.)?\\w+)"), documented);
    }

    @Test
    void dashboardModulesNamedInTheArchitectureDocExist() throws IOException {
        Set<String> named = find("`([\\w/]+\\.js)`", Files.readString(Path.of("docs/internals/architecture.md")));
        assertTrue(named.contains("app.js"), named::toString);
        assertEquals(List.of(), named.stream().filter(name -> !Files.exists(Path.of("src/main/resources/page", name))).toList());
    }

    private static Set<String> inPages(String pattern) throws IOException {
        Set<String> found = find(pattern, Files.readString(Path.of("README.md")));
        try (Stream<Path> files = Files.walk(Path.of("docs"))) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                found.addAll(find(pattern, Files.readString(page)));
            }
        }
        return found;
    }

    private static void assertAgree(Set<String> inCode, Set<String> documented) {
        assertTrue(inCode.size() > 20, () -> "the search in the code found only " + inCode);
        List<String> differences = new ArrayList<>();
        inCode.stream().filter(name -> !documented.contains(name)).sorted().forEach(name -> differences.add("not in the manual: " + name));
        documented.stream().filter(name -> !inCode.contains(name)).forEach(name -> differences.add("not in the code: " + name));
        assertEquals("", String.join("\n", differences));
    }

    /** By what one types, such as "alarm add". */
    private static Map<String, CommandSpec> commands() {
        Map<String, CommandSpec> commands = new TreeMap<>();
        for (CommandSpec spec : COMMANDS) {
            spec.subcommands().forEach((word, sub) -> commands.put(spec.name() + " " + word, sub.getCommandSpec()));
            if (spec.subcommands().isEmpty()) {
                commands.put(spec.name(), spec);
            }
        }
        return commands;
    }

    /** A cell such as {@code `alarm add\|edit`} gives "alarm add" and "alarm edit". */
    private static Set<String> commandsIn(String cell) {
        Set<String> commands = new TreeSet<>();
        for (String words : find("`([a-z]+(?: [a-z|]+)?)", cell.replace("\\|", "|"))) {
            String[] parts = words.split("[ |]");
            boolean hasWords = COMMANDS.stream().anyMatch(spec -> spec.name().equals(parts[0]) && !spec.subcommands().isEmpty());
            commands.addAll(hasWords ? Stream.of(parts).skip(1).map(word -> parts[0] + " " + word).toList() : List.of(parts[0]));
        }
        return commands;
    }

    /** From the heading to the next one of its level or above. */
    private static String section(String page, String heading) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("docs", page));
        assertTrue(lines.contains(heading), page + " has no line " + heading);
        String next = "#{1," + heading.indexOf(' ') + "} [A-Z].*";
        return lines.stream().skip(lines.indexOf(heading) + 1L).takeWhile(line -> !line.matches(next)).collect(Collectors.joining("\n"));
    }

    private static List<List<String>> rows(String text) {
        return text.lines().filter(line -> line.startsWith("| `") || line.startsWith("| [`"))
                .map(line -> Stream.of(line.substring(1).split("(?<!\\\\)\\|")).map(String::strip).toList()).toList();
    }

    /** Searches only the files that contain {@code mark}, which is faster. */
    private static Set<String> inSources(String mark, String pattern) {
        Set<String> found = new TreeSet<>();
        SOURCES.stream().filter(text -> text.contains(mark)).forEach(text -> found.addAll(find(pattern, text)));
        return found;
    }

    private static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
