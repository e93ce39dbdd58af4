package sensornet.process.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the texts of log statements in Java sources. It misses a text that is built elsewhere, such as an exception's message. */
final class LogFormats {
    private static final String STRING = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"";
    private static final Pattern LITERAL = Pattern.compile("'\\\\?.'|" + STRING);
    private static final String CALL = "(?<!Texts)\\.(?:info|warn|error)|\\b(?:log|info|warn)\\.accept|\\b(?:spells|omissions)\\.\\w+";
    private static final Pattern STATEMENT = Pattern.compile("(?:" + CALL + ")\\((?:" + LITERAL + "|[^;])*+;");

    private LogFormats() {
    }

    /** Returns the string literals that are logged at INFO or above. */
    static Set<String> logged(Path sources) throws IOException {
        return literals(sources, STATEMENT);
    }

    /** Returns every string literal, since a log line's text may have moved out of its statement. */
    static Set<String> all(Path sources) throws IOException {
        return literals(sources, LITERAL);
    }

    /** Returns whether the quoted literal is in the set, either whole or split in two. */
    static boolean isAmong(String literal, Set<String> all) {
        return all.contains(literal) || IntStream.range(2, literal.length() - 1)
                .anyMatch(at -> all.contains(literal.substring(0, at) + '"') && all.contains('"' + literal.substring(at)));
    }

    private static Set<String> literals(Path sources, Pattern within) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String unwrapped = Files.readString(file).replaceAll("\"\\s*\\n\\s*\\+ \"", "");
                within.matcher(unwrapped).results().flatMap(part -> LITERAL.matcher(part.group()).results()).map(MatchResult::group)
                        .forEach(found::add);
            }
        }
        return found;
    }
}
