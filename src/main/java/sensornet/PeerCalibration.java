package sensornet;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import sensornet.domain.calibration.TemperatureOffsets;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.choice.OwnProbes;
import sensornet.replication.logbook.Logbook;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.source.SensorOptions;

/** Supplies this peer's sensors with their settings from the logbook: calibration offsets, and stored choices such as probe ids. */
record PeerCalibration(List<SensorSpec> given, TemperatureOffsets offsets, FirstChoices choices) {
    PeerCalibration(List<SensorSpec> given) {
        this(given, new TemperatureOffsets(), new FirstChoices());
    }

    List<SensorSpec> sensors() {
        return given.stream().map(spec -> spec.with(new SensorOptions(spec.options().all(), offsets, choices))).toList();
    }

    void keepChoicesIn(Logbook logbook, BooleanSupplier caughtUp) {
        choices.follow(logbook, caughtUp);
        choices.follow(new OwnProbes(logbook, given.stream().filter(SensorSpec::isIdByPlace).map(SensorSpec::id)
                .collect(Collectors.toSet()), System::currentTimeMillis));
    }
}
