package sensornet.sensor.device;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.sensor.guard.GuardedPoll;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.Reading;

/** Polls a device under the sensor id that the group has assigned to it. A new logbook entry can change that id at any time. */
final class ProbePoll implements PolledSource.Poll {
    private static final Logger LOG = LoggerFactory.getLogger(ProbePoll.class);

    /** A poll bound to one sensor id, with that id's options and calibration. */
    record Named(String id, DevicePoll device, GuardedPoll guarded) {
    }

    private final BiFunction<String, Device, Named> naming;
    private final Function<Device, String> idOf;
    private volatile Named current;
    private final AtomicLong omittedBefore = new AtomicLong();
    private final AtomicReference<Device> reporting = new AtomicReference<>();

    /** @param idOf returns a device's sensor id; must accept null, which stands for an absent device */
    ProbePoll(Named first, BiFunction<String, Device, Named> naming, Function<Device, String> idOf) {
        this.current = first;
        this.naming = naming;
        this.idOf = idOf;
    }

    /** Reads the device, which also identifies it. If it belongs to another id, discards the values and reads again under that id. */
    @Override
    public List<Reading> read(Instant now) throws IOException, InterruptedException {
        List<Reading> readings = current.guarded.read(now);
        Device device = current.device.device();
        if (!readings.isEmpty()) {
            reporting.set(device);
        }
        String id = idOf.apply(device);
        if (device == null || id.equals(current.id)) {
            return readings;
        }
        LOG.info("Sensor {} is {} {}, and not {}: the group knows which probe has which id", id, device.kind(), device.shown(), current.id);
        current.guarded.stop();
        omittedBefore.addAndGet(current.guarded.omitted());
        current = naming.apply(id, device);
        return current.guarded.read(now);
    }

    /** Returns the device's address if it has given values since the last call. Any thread. */
    Optional<String> takeReporting() {
        return Optional.ofNullable(reporting.getAndSet(null)).map(Device::address);
    }

    boolean isTooCold() {
        return current.guarded.isTooCold();
    }

    @Override
    public void stop() {
        current.guarded.stop();
    }

    @Override
    public String trouble() {
        return current.guarded.trouble();
    }

    @Override
    public long omitted() {
        return omittedBefore.get() + current.guarded.omitted();
    }
}
