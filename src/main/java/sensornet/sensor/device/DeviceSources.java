package sensornet.sensor.device;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.domain.choice.OwnProbes;
import sensornet.sensor.guard.Gate;
import sensornet.sensor.guard.GuardedPoll;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.HumidityUnit;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.SensorOptions;
import sensornet.sensor.source.SourceFeed;
import sensornet.sensor.source.SourceSetup;

/** Makes one sensor of each device that {@code --sensor iio...} or {@code hwmon...} selects. */
public final class DeviceSources {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceSources.class);
    private final SourceSetup setup;
    private final Device.Finder finder;
    private final Ranges kind;
    private final HumidityUnit unit;

    private DeviceSources(SourceSetup setup, Device.Finder finder, Ranges kind, HumidityUnit unit) {
        this.setup = setup;
        this.finder = finder;
        this.kind = kind;
        this.unit = unit;
    }

    /** The sources {@code iio}. */
    public static List<SourceFeed> iio(SourceSetup setup) {
        return new DeviceSources(setup, new IioDevices(setup.sysfs(), Sysfs::text), Ranges.IIO, HumidityUnit.AUTO).feeds();
    }

    /** The sources {@code hwmon}. */
    public static List<SourceFeed> hwmon(SourceSetup setup) {
        return new DeviceSources(setup, new HwmonDevices(setup.sysfs(), Sysfs::text), Ranges.HWMON, HumidityUnit.MILLI_PERCENT).feeds();
    }

    /** The devices that the selector selects now, with the quantities that it asks for. */
    static List<Device> find(Device.Finder finder, String selector) {
        return matching(finder, selector).stream().map(d -> d.asked(selector)).filter(d -> !d.channels().isEmpty()).toList();
    }

    private static List<Device> matching(Device.Finder finder, String selector) {
        if (!Device.isPath(selector)) {
            return finder.all().stream().filter(d -> d.matches(selector)).toList();
        }
        Path path = Path.of(selector);
        Stream<Path> dirs = Stream.of(path, path.getParent()).filter(Objects::nonNull);
        return dirs.flatMap(dir -> finder.in(dir).stream()).filter(d -> d.matches(selector)).toList();
    }

    private List<Device> find() {
        return find(finder, setup.argument());
    }

    private List<SourceFeed> feeds() {
        List<SourceFeed> feeds = new ArrayList<>();
        List<Device> all = finder.all();
        sayWhatNeedsItsName(all);
        List<Device> devices = find();
        List<String> ids = DeviceIds.settle(setup.sensor(), devices, setup.ids());
        for (int i = 0; i < devices.size(); i++) {
            Device device = devices.get(i);
            LOG.info("Sensor {} is {} {}{}", setup.former().own(ids.get(i)), device.kind(), device.shown(), device.others().isEmpty() ? ""
                    : "; it has more, which are not recorded: " + String.join(", ", device.others()));
            feeds.add(feed(ids.get(i), device, () -> again(device)));
        }
        DeviceIds.missing(setup, finder.kind(), all, devices.isEmpty()).forEach((id, was) -> {
            LOG.info("Sensor {} is {} {}, which was there at the last start and is not now. It is looked for at every interval", id,
                    was.kind(), was.shown());
            boolean isLone = devices.isEmpty() && id.equals(setup.sensor());
            feeds.add(feed(id, null, () -> late(isLone ? lone() : again(was))));
        });
        if (feeds.isEmpty()) {
            LOG.warn("Sensor {}: no device is {} now; {}. It is looked for at every interval; 'peer sensors'"
                    + " lists what is there", setup.sensor(), setup.shown(), all.isEmpty() ? "there is none at all"
                    : "there are " + String.join(", ", all.stream().map(Device::shown).toList()));
            feeds.add(feed(setup.sensor(), null, () -> late(lone())));
        }
        return feeds;
    }

    private void sayWhatNeedsItsName(List<Device> all) {
        for (Device device : matching(finder, setup.argument())) {
            if (device.asked(setup.argument()).channels().isEmpty()) {
                LOG.info("Sensor {}: {} {} is recorded only if it is asked for by name: --sensor {}:{}",
                        setup.sensor(), device.kind(), device.shown(), device.kind(), device.selector(all));
            }
        }
    }

    private SourceFeed feed(String settled, Device device, Supplier<Device> find) {
        String id = setup.former().own(settled);
        String selector = setup.argument();
        boolean isAnyOne = finder instanceof HwmonDevices && (selector.isEmpty() || selector.equals(WiredProbes.CHIP));
        // Options for the id that the place in the list gives are those of another probe, if the group has given this one another id.
        BiFunction<String, Device, ProbePoll.Named> naming = (as, found) ->
                named(as, as.equals(id) || !settled.equals(setup.sensor()) ? setup.sensor() : as, found, find);
        // A probe that is missing and has never measured may be a slip of the pen, which must not keep the id from the right one.
        Function<Device, String> idOf = found -> found == null && !setup.former().recorded().test(id) ? id
                : setup.options().choices().idOf(new OwnProbes.Probe(found == null ? selector : found.address(), setup.sensor(), id,
                        settled.equals(setup.sensor()), isAnyOne), found != null);
        return new SourceFeed(id, new PolledSource(new ProbePoll(naming.apply(id, device), naming, idOf), setup.interval(), setup.clock()));
    }

    private ProbePoll.Named named(String id, String own, Device device, Supplier<Device> find) {
        SensorOptions options = setup.options();
        Spells spells = new Spells(id, LOG::warn, LOG::info);
        FieldRules wanted = options.fieldRules(id, own);
        DevicePoll poll = new DevicePoll(id, only(wanted, device), () -> only(wanted, find.get()), options.temperatureUnit(id, own),
                options.humidityUnit(id, own, unit), spells, Thread::sleep);
        Duration limit = options.timeLimit(id, own);
        Supplier<Duration> queueTime = () -> limit == null ? new WiredProbes(setup.sysfs()).queueTime(poll.device()) : Duration.ZERO;
        return new ProbePoll.Named(id, poll, new GuardedPoll(id, poll, limit == null ? SensorOptions.TIME_LIMIT : limit, queueTime,
                new Gate(id, own, () -> poll.ranges(kind), options, spells), spells));
    }

    /** The device with the quantities that the user wants; null for null. */
    private static Device only(FieldRules wanted, Device device) {
        return device == null ? null : device.only(channel -> wanted.takes(channel.isFurther() ? channel.name() : channel.quantity().column));
    }

    /**
     * A device that was not there at the start, or null. It keeps its id, even if there are more devices at the next
     * start.
     */
    private Device late(Device found) {
        if (found != null) {
            DeviceIds.settle(setup.sensor(), List.of(found), setup.ids());
        }
        return found;
    }

    /** The device that can have the sensor's own id, or null. */
    private Device lone() {
        return DeviceIds.lone(setup.sensor(), find(), setup.ids());
    }

    /**
     * The same hardware after it was gone, or null. It may have another number in sysfs now, and there may be others of
     * its kind.
     */
    private Device again(Device was) {
        return find().stream().filter(d -> d.chip().equals(was.chip()) && d.address().equals(was.address())
                && (!d.address().isEmpty() || d.label().equals(was.label())) && d.file().equals(was.file())).findFirst().orElse(null);
    }
}
