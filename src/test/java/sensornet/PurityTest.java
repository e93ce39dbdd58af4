package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the package map of docs/architecture.md true, and the protocol free of the real world: so it can be simulated. */
class PurityTest {
    private static final Path MAIN = Path.of("src/main/java/sensornet");
    /** Adapters under the names that classes had in a release. */
    private static final Path OLD_NAMES = Path.of("src/compat");
    private static final Path MAP = Path.of("docs/architecture.md");
    /** What the map calls this package itself. */
    private static final String ROOT = "sensornet";
    private static final List<String> PURE = List.of("shared", "logbook", "order", "group", "journal", "wire", "model", "payload");
    /** The pure packages under internal. */
    private static final List<String> GENERAL = List.of("internal.quantity", "internal.series", "internal.text", "internal.time",
            "internal.capacity");
    private static final Pattern IMPURE = Pattern.compile(
            "java\\.net\\.|java\\.nio\\.(file|channels)|java\\.util\\.concurrent|java\\.time\\.(?!Duration\\b)|java\\.util\\.Timer"
                    + "|java\\.io\\.(?!ByteArrayOutputStream)|\\bThread\\b(?!s)|System\\.(nanoTime|currentTimeMillis|in|out|exit)"
                    + "|new Random\\(|Math\\.random|UUID\\.randomUUID|ThreadLocalRandom|SecureRandom|\\.wait\\(|\\.sleep\\("
                    + "|sensornet\\.base\\.(?!BoundedMap\\b|Internal\\b)");
    /** Such as {@code |-- net   discovery, links   uses group (its ports), model}. */
    private static final Pattern ENTRY = Pattern.compile("[\\s|'-]*([a-z.]+)\\s{2,}.*\\suses (.+)");
    private static final Pattern USE = Pattern.compile("\\bsensornet\\.((?:[a-z]+\\.)*)([A-Z]\\w*)");
    /** The general packages calculate with times that they are given, and may keep results in a cache. */
    private static final Pattern HARMLESS = Pattern.compile("java\\.time\\.(?!Clock)|java\\.util\\.concurrent\\.ConcurrentHashMap");
    private static final Pattern HOST = Pattern.compile("\\b[A-Z]\\w+\\.now\\(|systemDefault|getDefault\\(");

    @Test
    void purePackagesKnowNoSocketsFilesThreadsClocksOrUnseededRandomness() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : sources()) {
            int number = 0;
            boolean isGeneral = GENERAL.contains(packageOf(file));
            for (String line : PURE.contains(packageOf(file)) || isGeneral ? code(file) : List.<String>of()) {
                number++;
                if (IMPURE.matcher(isGeneral ? HARMLESS.matcher(line).replaceAll("") : line).find() || HOST.matcher(line).find()) {
                    found.add(file + ":" + number + ": " + line.strip());
                }
            }
        }
        assertEquals(List.of(), found);
    }

    /** So each package can be read without those above it, and there is no cycle. */
    @Test
    void aPackageUsesOnlyWhatTheMapSaysAndOnlyWhatStandsBelowIt() throws IOException {
        Map<String, List<String>> map = map();
        List<String> order = List.copyOf(map.keySet());
        List<String> found = new ArrayList<>();
        map.forEach((name, uses) -> uses.stream().filter(u -> order.indexOf(u) <= order.indexOf(name))
                .forEach(u -> found.add("the map lets " + name + " use " + u + ", which does not stand below it")));
        for (Path file : sources()) {
            String from = packageOf(file);
            if (!map.containsKey(from)) {
                found.add("the map lacks the package " + from);
                continue;
            }
            for (String line : code(file)) {
                Matcher use = USE.matcher(line);
                while (use.find()) {
                    String to = packageOf(use.group(1));
                    if (!to.equals(from) && !map.get(from).contains(to)) {
                        found.add(file + " uses " + to + ", and the map does not say so: " + line.strip());
                    }
                }
            }
        }
        assertEquals(List.of(), found.stream().distinct().toList());
    }

    @Test
    void eachLineOfTheMapIsAPackage() throws IOException {
        assertEquals(new TreeSet<>(sources().stream().map(PurityTest::packageOf).toList()), new TreeSet<>(map().keySet()));
    }

    @Test
    void mainCodeUsesNothingOfCompat() throws IOException {
        Path root = OLD_NAMES.resolve("java/sensornet");
        List<String> found = new ArrayList<>();
        for (Path file : sources()) {
            String text = String.join("\n", code(file)).replaceAll("\".*?\"", "");
            USE.matcher(text).results().filter(use -> Files.exists(root.resolve(use.group(1).replace('.', '/') + use.group(2) + ".java")))
                    .forEach(use -> found.add(file + " uses " + use.group()));
            Path beside = root.resolve(MAIN.relativize(file.getParent()));
            Pattern.compile("(?<![.\\w])[A-Z]\\w+").matcher(text).results().map(MatchResult::group).distinct()
                    .filter(name -> !text.contains("." + name + ";") && Files.exists(beside.resolve(name + ".java")))
                    .forEach(name -> found.add(file + " uses " + name));
        }
        assertEquals(List.of(), found);
    }

    /** So a name in a stack trace, in the docs or in a search means one class. */
    @Test
    void noTwoClassesHaveTheSameSimpleName() throws IOException {
        Map<String, List<Path>> files = new LinkedHashMap<>();
        try (Stream<Path> all = Files.walk(Path.of("src"))) {
            for (Path file : all.filter(f -> f.toString().endsWith(".java") && !f.endsWith("package-info.java")).sorted().toList()) {
                if (!file.startsWith(OLD_NAMES) && !Files.readAllLines(file).contains("@Deprecated")) {
                    files.computeIfAbsent(file.getFileName().toString(), name -> new ArrayList<>()).add(file);
                }
            }
        }
        assertEquals(List.of(), files.values().stream().filter(same -> same.size() > 1).toList());
    }

    /** What each package uses, in the order of the map. */
    private static Map<String, List<String>> map() throws IOException {
        List<String> lines = Files.readAllLines(MAP);
        Map<String, List<String>> map = new LinkedHashMap<>();
        for (String line : lines.subList(lines.indexOf("## Packages"), lines.size())) {
            Matcher entry = ENTRY.matcher(line);
            if (entry.matches()) {
                if (line.contains("open to all above")) {
                    map.values().forEach(uses -> uses.add(entry.group(1)));
                }
                map.put(entry.group(1), new ArrayList<>(Arrays.asList(entry.group(2).replaceAll("\\(.*?\\)", "").strip().split("\\s*,\\s*"))));
            }
        }
        List<String> all = List.copyOf(map.keySet());
        assertTrue(all.size() > 10, "only these lines of the map were understood: " + all);
        map.forEach((name, uses) -> {
            if (uses.remove("all below")) {
                uses.addAll(all.subList(all.indexOf(name) + 1, all.size()));
            }
            uses.remove("nothing");
        });
        return map;
    }

    private static String packageOf(Path file) {
        return packageOf(MAIN.relativize(file.getParent()).toString());
    }

    /** The parts of a package belong to it, except those of internal. */
    private static String packageOf(String path) {
        String[] names = path.split("\\W");
        return path.isEmpty() ? ROOT : names[0].equals("internal") && names.length > 1 ? "internal." + names[1] : names[0];
    }

    /** Without comments. */
    private static List<String> code(Path file) throws IOException {
        return Files.readAllLines(file).stream().map(line -> line.strip().matches("(/?\\*|//).*") ? ""
                : line.replaceAll("\\s//.*", "")).toList();
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(MAIN)) {
            return files.filter(f -> f.toString().endsWith(".java")).sorted().toList();
        }
    }
}
