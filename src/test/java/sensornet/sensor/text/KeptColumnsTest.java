package sensornet.sensor.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.internal.calibration.TemperatureOffsets;
import sensornet.internal.choice.FirstChoices;
import sensornet.logbook.Logbook;
import sensornet.logbook.MemoryLogbooks;
import sensornet.sensor.Measuring;
import sensornet.sensor.source.FormerIds;
import sensornet.sensor.source.SensorOptions;

class KeptColumnsTest {
    private final MemoryLogbooks group = new MemoryLogbooks(() -> 0);
    private final Logbook logbook = group.host("a");

    @BeforeEach
    void formGroup() {
        group.view("a");
        group.settle();
    }

    private StdinParser start(FormerIds files, BooleanSupplier caughtUp, String... options) {
        FirstChoices choices = new FirstChoices();
        choices.follow(logbook, caughtUp);
        return new StdinParser("own", false, new SensorOptions(Fed.options(options).all(), TemperatureOffsets.NONE, choices),
                Measuring.CLOCK, new Remarks(line -> { }, line -> { }), files);
    }

    @Test
    void theDiskIsAskedOnlyWhenItHasTheRecord() {
        AtomicInteger asked = new AtomicInteger();
        FormerIds filling = new FormerIds(id -> asked.get() > 2, null, id -> asked.get() > 2 ? Set.of("freezer_temp") : Set.of());
        assertEquals(Map.of("freezer_temp", "-3"),
                start(filling, () -> asked.incrementAndGet() > 2).reading("{\"freezer_temp\":-3}").further());
    }

    @Test
    void aChoiceOutlivesARestartUntilTheOwnerMakesOne() {
        assertEquals("16", start(FormerIds.NONE, () -> true).reading("Box temp: 16 C").temperature());
        assertEquals("", start(FormerIds.NONE, () -> true).reading("Bed temp: 2 C").temperature());
        assertEquals(List.of("bed_temp_c"), FirstChoices.titles(logbook).get("own").get(0).rivals());

        assertEquals("2", start(FormerIds.NONE, () -> true, "map=bed_temp_c:temperature_c").reading("Bed temp: 2 C").temperature());
        assertEquals(Map.of(), FirstChoices.titles(logbook));
    }
}
