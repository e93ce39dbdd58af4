package sensornet.sensor.device;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.Reading;

/** Reads a device under the id that the group has for it. That may turn out to be another one whenever the logbook grows. */
final class ProbePoll implements PolledSource.Poll {
    private static final Logger LOG = LoggerFactory.getLogger(ProbePoll.class);

    /** Reads under one id, with the options and the calibration of that id. */
    record Named(String id, DevicePoll device, PolledSource.Poll guarded) {
    }

    private final BiFunction<String, Device, Named> naming;
    private final Function<Device, String> idOf;
    private volatile Named current;
    private final AtomicLong omittedBefore = new AtomicLong();

    /** @param idOf also gets null, for a device that is not there */
    ProbePoll(Named first, BiFunction<String, Device, Named> naming, Function<Device, String> idOf) {
        this.current = first;
        this.naming = naming;
        this.idOf = idOf;
    }

    /** Only a read shows which device is there. Values that were read under another id are dropped. */
    @Override
    public List<Reading> read(Instant now) throws IOException, InterruptedException {
        List<Reading> readings = current.guarded.read(now);
        Device device = current.device.device();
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
