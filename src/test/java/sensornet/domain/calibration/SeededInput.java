package sensornet.domain.calibration;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.replication.logbook.MemoryLogbooks;
import sensornet.sensor.source.SensorOption;
import sensornet.sensor.source.SensorOptions;

/** Lines that a fast path of input could copy, while options and changing calibrations may forbid that. */
public final class SeededInput {
    /** Some are the beginning of others. */
    public static final List<String> IDS = List.of("a", "ab", "a-2", "A.b_c", "DATA1");
    private static final List<String> OPTIONS = List.of("", "", "", "drop=humidity", "only=temperature", "ab:drop=pressure",
            "temperature-offset=1", "a:humidity-offset=-2", "temperature-range=-10..10");

    private final MemoryLogbooks logbooks = new MemoryLogbooks(() -> 0);
    private final MemoryLogbooks.Host host = logbooks.host("h");
    private final TemperatureOffsets offsets = new TemperatureOffsets();
    private final Random random;
    private final String option;
    private Instant time = Instant.parse("2025-04-17T06:00:00Z");

    public SeededInput(int seed) {
        random = new Random(seed);
        option = OPTIONS.get(seed % OPTIONS.size());
        offsets.follow(host);
        logbooks.view("h");
        logbooks.settle();
    }

    public SensorOptions options() {
        return new SensorOptions(option.isEmpty() ? List.of() : List.of(SensorOption.parse(option)), offsets, FirstChoices.NONE);
    }

    /** With an empty offset, the calibration is taken back. */
    public void calibrate(String id, String offset) {
        host.append("anna", offset.isEmpty() ? Calibration.none(id).edit("removed")
                : new CalibrationChange(offset, "", "").appliedTo(Calibration.none(id), TemperatureScale.C).edit("calibrated"));
        logbooks.settle();
    }

    /** Now and then, one sensor gets an offset, or all lose theirs. */
    public void passTime() {
        int draw = random.nextInt(20);
        if (draw < 2) {
            calibrate(id(), Double.toString(random.nextInt(1, 30) / -10.0));
        } else if (draw == 2) {
            offsets.await().keySet().forEach(id -> calibrate(id, ""));
        }
    }

    public String id() {
        return IDS.get(random.nextInt(IDS.size()));
    }

    /** As a payload, with or without a further value, or as CSV. */
    public String line() {
        time = time.plusSeconds(60);
        String fields = String.join("|", id(), time.toString(), Double.toString(random.nextInt(-300, 300) / 10.0),
                random.nextBoolean() ? "" : Integer.toString(random.nextInt(10, 90)), random.nextBoolean() ? "" : "1013.2");
        return switch (random.nextInt(3)) {
            case 0 -> fields.replace('|', ',');
            case 1 -> "DATA|" + fields;
            default -> "DATA|" + fields + "|co2_ppm=600";
        };
    }
}
