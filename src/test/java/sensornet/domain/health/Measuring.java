package sensornet.domain.health;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import sensornet.sensor.Eventually;
import sensornet.sensor.SensorOwner;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.Sensors;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.RepeatFilter;
import sensornet.sensor.source.SettledIds;
import sensornet.sensor.source.SourceSharing;

/** The sensors of a peer, running, and what they have handed over. */
public final class Measuring implements AutoCloseable {
    static final String TIME = "2026-03-01T06:00:00.000Z";
    public static final Clock CLOCK = Clock.fixed(Instant.parse(TIME), ZoneOffset.UTC);

    private final List<String> payloads = new CopyOnWriteArrayList<>();
    final Sensors sensors;

    /** Every sensor is asked each 20 ms. */
    public Measuring(Path sysfs, List<String> sources, String... options) {
        this(sysfs, new SettledIds(), sources, options);
    }

    /** With ids from earlier starts. */
    public Measuring(Path sysfs, SettledIds ids, List<String> sources, String... options) {
        List<SensorSpec> specs = SensorSpec.parseAll(sources, "p");
        for (String option : options) {
            specs = SensorSpec.withOption(specs, option);
        }
        sensors = Sensors.start(specs, Duration.ofMillis(20), (b, n) ->
                payloads.addAll(List.of(new String(b, StandardCharsets.US_ASCII).split(";"))),
                new Sensors.World(InputStream.nullInputStream(), CLOCK, null, sysfs),
                new SensorOwner("", ids, FormerIds.NONE, SourceSharing.NONE, RepeatFilter.NONE));
    }

    /** {@code sensor|temperature|humidity|pressure}, in their order. */
    public List<String> taken() {
        return payloads.stream().map(p -> p.replaceFirst("^DATA\\|", "").replace("|" + TIME, "")).toList();
    }

    public void await(String reading) {
        Eventually.until(() -> reading + ", but there is " + taken().stream().distinct().limit(10).toList(), () -> taken().contains(reading));
    }

    @Override
    public void close() {
        sensors.close();
    }
}
