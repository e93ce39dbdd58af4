package sensornet.process.stored;

import com.opencsv.CSVReader;
import com.opencsv.exceptions.CsvException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.base.json.JsonReader;

/**
 * A request that an old release and the current build must answer alike. The answer is a list of lines.
 *
 * @param request a path, a path and the JSON to post, or {@code input} and a line for standard input
 * @param part {@code text}, {@code csv}, {@code hash} for the hash in a report, or a path into JSON, such as {@code .} or {@code .rules}
 * @param fields the columns or JSON members to compare. A later release may add others
 */
record Question(String request, String part, List<String> fields) {
    private static final String INPUT = "input ";
    private static final Pattern HASH = Pattern.compile("\\b[0-9a-f]{64}\\b");

    static Question text(String request) {
        return new Question(request, "text", List.of());
    }

    static Question reportHash(String request) {
        return new Question(request, "hash", List.of());
    }

    /** Asks for the given fields, which are separated by spaces, or for all if there are none. */
    static Question of(String request, String part, String fields) {
        return new Question(request, part, fields.isEmpty() ? List.of() : List.of(fields.split(" ")));
    }

    /** Asks under which sensors and columns the values of an input line are recorded. */
    static Question input(String line) {
        return text(INPUT + line);
    }

    /** Returns whether asking records a reading, so that the question must not be repeated. */
    boolean isInput() {
        return request.startsWith(INPUT);
    }

    /** Returns this question with just the fields that the host's release has. */
    Question knownTo(StoredHost host) throws IOException {
        if (part.equals("text") || part.equals("hash")) {
            return this;
        }
        List<String> known = items(host).stream().flatMap(item -> item.keySet().stream()).map(String::valueOf).distinct().toList();
        return new Question(request, part, fields.isEmpty() ? known : fields.stream().filter(known::contains).toList());
    }

    List<String> ask(StoredHost host) throws IOException {
        if (isInput()) {
            return InputRows.of(host, request.substring(INPUT.length()));
        }
        return switch (part) {
            case "text" -> response(host).lines().toList();
            case "hash" -> HASH.matcher(response(host)).results().map(MatchResult::group).distinct().toList();
            default -> items(host).stream().map(this::line).toList();
        };
    }

    private String line(Map<?, ?> item) {
        return fields.stream().map(field -> shown(item.get(field))).collect(Collectors.joining(" | ")).strip();
    }

    private static String shown(Object value) {
        return String.valueOf(value).replace("\n", "\\n");
    }

    private String response(StoredHost host) {
        String[] pathAndBody = request.split(" ", 2);
        return pathAndBody.length == 1 ? host.get(request) : host.post(pathAndBody[0], pathAndBody[1]);
    }

    private List<? extends Map<?, ?>> items(StoredHost host) throws IOException {
        if (part.equals("csv")) {
            return rows(response(host));
        }
        Object value = JsonReader.read(response(host));
        for (String member : part.split("\\.")) {
            value = member.isEmpty() ? value : ((Map<?, ?>) value).get(member);
        }
        List<?> items = value instanceof List<?> list ? list : List.of(value);
        return items.stream().<Map<?, ?>>map(item -> item instanceof Map<?, ?> object ? object : Map.of("value", item)).toList();
    }

    private static List<Map<String, String>> rows(String csv) throws IOException {
        List<Map<String, String>> rows = new ArrayList<>();
        try (CSVReader reader = new CSVReader(new StringReader(csv.replace("\uFEFF", "")))) {
            String[] header = reader.readNext();
            for (String[] cells : reader.readAll()) {
                Map<String, String> row = new LinkedHashMap<>();
                for (int i = 0; i < cells.length; i++) {
                    row.put(header[i], cells[i]);
                }
                rows.add(row);
            }
        } catch (CsvException e) {
            throw new AssertionError("not a CSV file: " + csv, e);
        }
        return rows;
    }
}
