package sensornet.client;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.feed.format.RowFormat;
import sensornet.model.payload.QuantityNames;

/** Parses the CSV lines of a {@link sensornet.feed.format.RowOutput} that have an identity. Memory: about one line. Not thread-safe. */
public final class RowInput {
    private static final int TIMESTAMP = 1;
    private static final int SENSOR = 2;
    private static final int USUAL = 3;
    private static final int ORIGIN = RowFormat.COLUMNS.size();
    private static final int COUNTER = ORIGIN + 1;
    private static final int POSITION = ORIGIN + 2;
    private static final int FURTHER = ORIGIN + 3;
    private static final int MOST_DIGITS = 18;
    private static final Pattern ORIGIN_FORM = Pattern.compile("[\\w.-]{1,64}/[0-9a-f]{1,16}");

    /** @param position empty if the line has none */
    public record Positioned(CommittedReading reading, String position) {
    }

    /** A line does not say where its reading comes from. */
    public static final class NoIdentity extends Exception {
        private static final long serialVersionUID = 1;
    }

    private List<String> further = List.of();
    /** Usually the same as in the previous line; null before the first. */
    private String origin;

    /** The further quantities that the last header line named. */
    public List<String> further() {
        return further;
    }

    /** Null if the line is a header. */
    public Positioned read(String line) throws NoIdentity {
        List<String> fields = List.of(line.split(",", -1));
        if (fields.size() < FURTHER) {
            throw new NoIdentity();
        }
        if (!isNumber(fields.get(0))) {
            if (!fields.subList(ORIGIN, FURTHER).equals(List.of("origin", "n", "position"))) {
                throw new NoIdentity();
            }
            List<String> names = fields.subList(FURTHER, fields.size());
            further = names.stream().allMatch(QuantityNames::isName) ? names : List.of();
            return null;
        }
        String from = fields.get(ORIGIN);
        if (!isNumber(fields.get(COUNTER)) || !from.equals(origin) && !ORIGIN_FORM.matcher(from).matches()) {
            throw new NoIdentity();
        }
        origin = from;
        List<Value> values = new ArrayList<>();
        add(values, CommittedReading.USUAL, fields.subList(USUAL, ORIGIN));
        if (fields.size() > FURTHER) {
            add(values, further, fields.subList(FURTHER, fields.size()));
            values.sort(Value.ORDER);
        }
        return new Positioned(new CommittedReading(Long.parseLong(fields.get(0)), fields.get(SENSOR), fields.get(TIMESTAMP), values, origin,
                Long.parseLong(fields.get(COUNTER))), fields.get(POSITION));
    }

    private static void add(List<Value> values, List<String> names, List<String> digits) {
        for (int i = 0; i < Math.min(names.size(), digits.size()); i++) {
            if (!digits.get(i).isEmpty()) {
                values.add(new Value(names.get(i), digits.get(i)));
            }
        }
    }

    private static boolean isNumber(String text) {
        boolean is = !text.isEmpty() && text.length() <= MOST_DIGITS;
        for (int i = 0; is && i < text.length(); i++) {
            is = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return is;
    }
}
