package sensornet.sensor.device;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import sensornet.sensor.guard.Gate;
import sensornet.sensor.guard.GuardedPoll;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.HumidityUnit;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.SensorOptions;

/**
 * Lists the devices of this host that can measure. There is no logger here, because a command that lists makes no log
 * file.
 */
public final class HostSensors {

    /**
     * One sensor of the host, with its current values.
     *
     * @param temperature degrees Celsius; this and the other values are empty if the sensor does not have them
     * @param humidity percent
     * @param pressure hPa
     * @param further its further quantities by name
     * @param trouble one line about values that could not be read or cannot be true; empty if there are none
     * @param option what {@code --sensor} needs to select it
     */
    public record Found(String kind, String name, String temperature, String humidity, String pressure,
                        SortedMap<String, String> further, String trouble, String option) {
    }

    private HostSensors() {
    }

    /**
     * Reads all sensors at the same time.
     *
     * @param limit for each sensor; a 1-Wire probe also gets the time that it waits for the other probes
     */
    public static List<Found> list(Duration limit) throws InterruptedException {
        return list(Sysfs.ROOT, limit);
    }

    /** @param sysfs in place of {@code /sys}; serial ports are looked for in {@code dev} beside it */
    public static List<Found> list(Path sysfs, Duration limit) throws InterruptedException {
        List<Device> iio = new IioDevices(sysfs, Sysfs::text).all();
        List<Device> hwmon = new HwmonDevices(sysfs, Sysfs::text).all();
        WiredProbes bus = new WiredProbes(sysfs);
        List<Asked> asked = Stream.concat(iio.stream().map(d -> new Asked(d, iio, Ranges.IIO, HumidityUnit.AUTO, limit)),
                hwmon.stream().map(d -> new Asked(d, hwmon, Ranges.HWMON, HumidityUnit.MILLI_PERCENT, limit.plus(bus.queueTime(d)))))
                .toList();
        asked.forEach(Thread::start);
        for (Asked a : asked) {
            a.join();
        }
        return Stream.concat(asked.stream().map(Asked::found), SerialPorts.in(sysfs.resolveSibling("dev")).stream()).toList();
    }

    /** Reads one device, in the same way as a running peer. */
    private static final class Asked extends Thread {
        private final Device device;
        private final String option;
        private final List<String> troubles = new ArrayList<>();
        private final PolledSource.Poll poll;
        private List<Reading> readings = List.of();

        Asked(Device device, List<Device> all, Ranges kind, HumidityUnit unit, Duration limit) {
            super("ask-" + device.chip());
            setDaemon(true);
            this.device = device;
            this.option = device.kind() + ":" + device.selector(all);
            Spells spells = new Spells("x", this::trouble, info -> { });
            DevicePoll poll = new DevicePoll("x", device, () -> null, unit, spells, Thread::sleep);
            this.poll = new GuardedPoll("x", poll, limit, new Gate("x", "x", () -> poll.ranges(kind), SensorOptions.NONE, spells), spells);
        }

        private synchronized void trouble(String line) {
            troubles.add(line.replaceFirst("^Sensor x: ", "").replace("--sensor-option x:", "--sensor-option "));
        }

        @Override
        public void run() {
            try {
                readings = poll.read(Instant.EPOCH);
            } catch (IOException | InterruptedException e) {
                trouble(e.toString());
            } finally {
                poll.stop();
            }
        }

        synchronized Found found() {
            Reading r = readings.isEmpty() ? null : readings.get(0);
            return new Found(device.kind(), device.shown(), r == null ? "" : r.temperature(), r == null ? "" : r.humidity(),
                    r == null ? "" : r.pressure(), r == null ? Collections.emptySortedMap() : r.further(), String.join("; ", troubles), option);
        }
    }
}
