package sensornet.internal.revision;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.feed.CommittedReading;
import sensornet.feed.CommittedReading.Value;
import sensornet.payload.Ids;
import sensornet.payload.Numbers;
import sensornet.payload.QuantityNames;

/**
 * Says that a sensor has undone rows between two times, and what its value is without them. It may be said any number of times.
 *
 * @param from milliseconds since 1970
 * @param to the same, inclusive
 * @param present empty if the sensor has no other rows
 */
public record Revision(String sensor, long from, long to, Optional<CommittedReading> present) {
    public static final String BEGIN = "#revised ";
    private static final Pattern FORM = Pattern.compile(BEGIN + "(\\S+) (-?\\d{1,15}) (-?\\d{1,15})(?: (\\d{1,18}) (\\S+)(.*))?");

    /** Empty for text that {@link #line} did not write. The names become topics, so a stranger's are not taken. */
    public static Optional<Revision> parse(String line) {
        Matcher parts = FORM.matcher(line);
        if (!parts.matches() || !Ids.isId(parts.group(1))) {
            return Optional.empty();
        }
        Optional<CommittedReading> present = Optional.ofNullable(parts.group(4)).map(sequence ->
                new CommittedReading(Long.parseLong(sequence), parts.group(1), parts.group(5), values(parts.group(6)), "", 0));
        return Optional.of(new Revision(parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)),
                present.filter(reading -> reading.millis() != CommittedReading.NO_TIME)));
    }

    private static List<Value> values(String text) {
        return Stream.of(text.split(" ")).map(pair -> new Value(pair.replaceFirst("=.*", ""), pair.substring(pair.indexOf('=') + 1)))
                .filter(value -> (!value.isFurther() || QuantityNames.isName(value.quantity())) && Numbers.isNumber(value.digits()))
                .toList();
    }

    /** A remark in {@code /readings}. */
    public String line() {
        return BEGIN + sensor + ' ' + from + ' ' + to + present.map(reading -> " " + reading.sequence() + ' ' + reading.timestamp()
                + reading.values().stream().map(value -> ' ' + value.quantity() + '=' + value.digits()).collect(Collectors.joining()))
                .orElse("");
    }

    /** Whether a value of that time is known not to be undone. */
    public boolean allows(String quantity, String digits, long millis) {
        return millis < from || millis > to
                || present.filter(reading -> reading.millis() == millis && reading.digits(quantity).equals(digits)).isPresent();
    }
}
