package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.domain.calibration.TemperatureOffsets;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.choice.SeenFields;
import sensornet.domain.health.Finding;
import sensornet.domain.health.Measuring;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;

/** A parser whose logbook and recorded rows survive restarts. In its lines, a {@code `} is a double quote. */
final class ParserHost {
    private final List<Reading> rows = new ArrayList<>();
    private final Logbook logbook;
    private final List<String> log = new ArrayList<>();
    private FirstChoices choices;
    private StdinParser parser;

    ParserHost(String... options) {
        MemoryLogbooks group = new MemoryLogbooks(() -> 0);
        logbook = group.host("a");
        group.view("a");
        group.settle();
        restart(options);
    }

    void restart(String... options) {
        choices = new FirstChoices();
        choices.follow(logbook, () -> true);
        FormerIds files = new FormerIds(id -> rowsOf(id).findAny().isPresent(), null,
                id -> rowsOf(id).flatMap(row -> row.further().keySet().stream()).collect(Collectors.toSet()),
                id -> rowsOf(id).anyMatch(row -> !row.temperature().isEmpty()) ? Set.of(Quantity.TEMPERATURE) : Set.of());
        parser = new StdinParser("own", false, new SensorOptions(Fed.options(options).all(), TemperatureOffsets.NONE, choices),
                Measuring.CLOCK, new Remarks(log::add, log::add), files);
    }

    /** Restarts without a logbook entry that earlier releases did not write. */
    void upgradeWithout(String subject, String... options) {
        choices.put("own", subject, Map.of(), "removed");
        restart(options);
    }

    /** Returns one of the sensor's field lists, as another host would read it from the logbook. */
    List<String> seen(String list) {
        return new SeenFields(choices).get("own", list);
    }

    private Stream<Reading> rowsOf(String id) {
        return rows.stream().filter(row -> row.sensor().equals(id));
    }

    List<Reading> read(String line) {
        List<Reading> read = Stream.iterate(parser.reading(line.replace('`', '"')), Objects::nonNull, before -> parser.next()).toList();
        rows.addAll(read);
        return read;
    }

    /** Reads a line as the body of a request to {@code /in/SENSOR}. If the sensor is null, the line decides. */
    List<Reading> post(String sensor, String line) {
        parser.beginText(sensor, List.of(line.replace('`', '"')));
        return read(line);
    }

    List<String> logged(String part) {
        return log.stream().filter(line -> line.contains(part)).toList();
    }

    /** Returns the values of {@code --sensor-option} in the remedy of the only doubt. */
    List<String> remedies() {
        assertEquals(1, doubts().size(), doubts()::toString);
        return Pattern.compile("--sensor-option (\\S+)").matcher(doubts().get(0).remedy()).results().map(found -> found.group(1)).toList();
    }

    /** Returns the temperature that the line gives, or a dash. */
    String temperature(String line) {
        return read(line).stream().map(Reading::temperature).filter(value -> !value.isEmpty()).findFirst().orElse("-");
    }

    List<Finding> doubts() {
        return choices.doubts();
    }

    Logbook logbook() {
        return logbook;
    }
}
