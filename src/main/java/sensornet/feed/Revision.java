package sensornet.feed;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.feed.CommittedReading.Value;
import sensornet.model.payload.Ids;
import sensornet.model.payload.Numbers;
import sensornet.model.payload.QuantityNames;

/**
 * Notifies a bridge that a sensor's imported rows in a time range were undone, and gives the sensor's current reading without them. The
 * same revision may be sent any number of times.
 *
 * @param from the start of the range, in milliseconds since 1970
 * @param to the end of the range, inclusive
 * @param present the sensor's current reading, or empty if it has no rows left
 */
public record Revision(String sensor, long from, long to, Optional<CommittedReading> present) {
    public static final String BEGIN = "#revised ";
    private static final Pattern FORM = Pattern.compile(BEGIN + "(\\S+) (-?\\d{1,15}) (-?\\d{1,15})(?: (\\d{1,18}) (\\S+)(.*))?");

    /** Parses the output of {@link #line}; returns empty for other text. Names are validated because they become MQTT topics. */
    public static Optional<Revision> parse(String line) {
        Matcher parts = FORM.matcher(line);
        if (!parts.matches() || !Ids.isId(parts.group(1))) {
            return Optional.empty();
        }
        Optional<CommittedReading> current = Optional.ofNullable(parts.group(4)).map(sequence ->
                new CommittedReading(Long.parseLong(sequence), parts.group(1), parts.group(5), values(parts.group(6)), "", 0));
        return Optional.of(new Revision(parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)),
                current.filter(reading -> reading.millis() != CommittedReading.NO_TIME)));
    }

    private static List<Value> values(String text) {
        return Stream.of(text.split(" ")).map(pair -> new Value(pair.replaceFirst("=.*", ""), pair.substring(pair.indexOf('=') + 1)))
                .filter(value -> (!value.isFurther() || QuantityNames.isName(value.quantity())) && Numbers.isNumber(value.digits()))
                .toList();
    }

    /** Formats this revision as a comment line of the {@code /readings} stream. */
    public String line() {
        return BEGIN + sensor + ' ' + from + ' ' + to + present.map(reading -> " " + reading.sequence() + ' ' + reading.timestamp()
                + reading.values().stream().map(value -> ' ' + value.quantity() + '=' + value.digits()).collect(Collectors.joining()))
                .orElse("");
    }

    /** Returns whether a value is known to survive the undo: it lies outside the time range, or belongs to the current reading. */
    public boolean allows(String quantity, String digits, long millis) {
        return millis < from || millis > to
                || present.filter(reading -> reading.millis() == millis && reading.digits(quantity).equals(digits)).isPresent();
    }
}
