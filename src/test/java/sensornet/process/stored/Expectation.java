package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A question, and the lines that must come out. In a file, it begins with the heading {@code == MATCH | REQUEST | PART | FIELDS}, and ends
 * with an empty line. Lines before the first heading describe the directory.
 */
record Expectation(Match match, Question question, List<String> lines) {
    private static final String HEADING = "== ";
    private static final String SEPARATOR = " | ";

    /** How an answer is compared with the expected lines. */
    enum Match {
        EXACTLY,
        /** The answer may have additional lines, such as the alarms that the years since the recording cause. */
        AT_LEAST
    }

    static List<Expectation> read(Path file) throws IOException {
        List<Expectation> all = new ArrayList<>();
        for (String paragraph : Files.readString(file).split("\n\n")) {
            List<String> lines = paragraph.lines().toList();
            if (paragraph.startsWith(HEADING)) {
                String[] parts = lines.get(0).substring(HEADING.length()).split(" \\| ");
                Question question = Question.of(parts[1], parts[2], parts.length > 3 ? parts[3] : "");
                all.add(new Expectation(Match.valueOf(parts[0]), question, lines.subList(1, lines.size())));
            }
        }
        return all;
    }

    String text() {
        List<String> heading = Stream.of(match.name(), question.request(), question.part(), String.join(" ", question.fields()))
                .filter(part -> !part.isEmpty()).toList();
        return HEADING + String.join(SEPARATOR, heading) + "\n" + String.join("\n", lines) + "\n";
    }

    boolean isMetBy(List<String> answer) {
        return match == Match.EXACTLY ? answer.equals(lines) : answer.containsAll(lines);
    }
}
