package sensornet.process.releases;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts the parts of the output that the compatibility policy fixes, and leaves out the explanations. */
final class FixedParts {
    /** Ends the part that stands for a warning. A response may gain warnings, but may not lose one. */
    static final String WARNING = "Warning: ";
    private static final String TIME = "(\\w{3} \\d+ \\w{3} |\\d{4}-\\d\\d-\\d\\d[T ])?"
            + "\\d\\d:\\d\\d(:\\d\\d)?(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)?";
    private static final Pattern ID_OR_NUMBER = Pattern.compile("-?\\b\\w*\\d+(\\.\\d+)?\\b|\\b(TIME|ID)\\b");
    private static final Pattern WHOLE_LINE = Pattern.compile("group .*|! ALARM.*|\\d+ (open alarm|within limits).*|.*\\S {2,}\\S.*");
    private static final Pattern LABEL = Pattern.compile("! (?!ALARM)|  advice: |last election: |Silence limit ");

    private FixedParts() {
    }

    /** Replaces the times, ports and random ids, which differ between two runs. */
    static String masked(String text) {
        return text.replaceAll("127\\.0\\.0\\.1:\\d+", "ADDRESS").replaceAll(TIME, "TIME").replaceAll("\\b\\p{XDigit}{8}\\b", "ID");
    }

    /** Returns the first word, the distinct ids and numbers in order, and the warnings. Every id in the tests ends in a digit. */
    static List<String> ofResponse(String response) {
        List<String> parts = new ArrayList<>();
        parts.add("first word " + response.split("\\s", 2)[0].replaceFirst("[,.]$", ""));
        parts.add("ids and numbers " + idsAndNumbers(response));
        response.lines().filter(line -> line.startsWith(WARNING)).forEach(line -> parts.add(idsAndNumbers(line) + " in " + WARNING));
        return parts;
    }

    private static List<String> idsAndNumbers(String text) {
        return ID_OR_NUMBER.matcher(masked(text)).results().map(MatchResult::group).distinct().toList();
    }

    /** Returns the table rows, counts and alarm sentences in full, and the labels of the other lines. */
    static List<String> ofTables(String output) {
        List<String> parts = new ArrayList<>();
        for (String line : masked(output).lines().toList()) {
            Matcher label = LABEL.matcher(line);
            if (label.lookingAt()) {
                parts.add(label.group());
            } else if (WHOLE_LINE.matcher(line).matches()) {
                parts.add(line.strip().replaceAll(" {2,}", " | "));
            }
        }
        return parts;
    }

    /** Also replaces the numbers in the tables of {@code peer status}, which include ages and rates. A release may add advice. */
    static List<String> ofStatus(String output) {
        return ofTables(output).stream().map(row -> row.replaceAll("(?<=\\| )-?\\d[\\d.ms ]*(?= \\|)", "N")).distinct().toList();
    }
}
