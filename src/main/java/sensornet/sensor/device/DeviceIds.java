package sensornet.sensor.device;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.payload.Ids;
import sensornet.sensor.source.SensorIds;
import sensornet.sensor.source.SettledIds;
import sensornet.sensor.source.SourceSetup;

/**
 * Chooses the sensor ids of the devices that one {@code --sensor} selects. A single device gets the sensor's own id. With
 * several devices, each id has something that distinguishes the device, but never its number in sysfs. An id that was
 * chosen once stays.
 */
final class DeviceIds {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceIds.class);

    private DeviceIds() {
    }

    /** The ids of the devices, in their order. New devices get their ids now. */
    static List<String> settle(String base, List<Device> devices, SettledIds settled) {
        boolean isFirst = settled.keys(SettledIds.key(base, "")).isEmpty();
        // A single unknown device takes the place of one that is gone: probably it was replaced, or has another address
        // now.
        List<String> names = names(base, devices, isFirst || devices.size() == 1);
        List<String> ids = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (int i = 0; i < devices.size(); i++) {
            Device device = devices.get(i);
            String key = key(base, device);
            for (int n = 2; !keys.add(key); n++) {
                key = SettledIds.key(key(base, device), "" + n); // another device of the same kind without an address
            }
            String id = settled.get(key);
            if (id == null) {
                id = names.get(i).equals(base) ? base : unused(names.get(i), settled);
            }
            String before = settled.put(key, id);
            if (before != null) {
                LOG.warn("Sensor {} is {} {} from now on, and was another device: {}", id, device.kind(), device.shown(),
                        before.replaceFirst("^[^\t]*\t", "").replaceAll("\t+", " "));
            }
            ids.add(id);
        }
        settled.save();
        return ids;
    }

    /**
     * The devices, by id, that were there at the last start and are missing now, perhaps because their bus is slow. A
     * device that is still missing at the next start was probably removed. Then it is no longer returned, unless there is
     * no other device.
     *
     * @param there every device of that kind
     */
    static Map<String, Device> missing(SourceSetup setup, String kind, List<Device> there, boolean isNothingElse) {
        String base = setup.sensor();
        String selector = setup.argument();
        SettledIds settled = setup.ids();
        Map<String, Device> missing = new LinkedHashMap<>();
        Set<String> now = there.stream().map(d -> key(base, d)).collect(Collectors.toSet());
        for (String key : settled.keys(SettledIds.key(base, kind, ""))) {
            String[] p = key.split("\t", -1);
            if (p.length != 5 || now.contains(key)) {
                continue; // devices without an address cannot be distinguished
            }
            Device was = new Device(kind, p[2], p[2], "", p[3], p[4], p[4], Path.of(""), List.of(), List.of());
            if (!Device.isPath(selector) && was.matches(selector) && (settled.miss(key) || isNothingElse)) {
                missing.put(settled.get(key), was);
            }
        }
        settled.save();
        return missing;
    }

    /** The device that can take the sensor's own id: the one that had it, or a new one. Null if there is none. */
    static Device lone(String base, List<Device> devices, SettledIds settled) {
        return devices.stream().filter(d -> base.equals(settled.get(key(base, d)))).findFirst()
                .orElse(devices.stream().filter(d -> settled.get(key(base, d)) == null).findFirst().orElse(null));
    }

    /**
     * Identifies the hardware. It does not contain the label, which may be added later, or the number in sysfs, which can
     * change at each start.
     */
    private static String key(String base, Device d) {
        return SettledIds.key(base, d.kind(), d.chip(), d.address(), d.file());
    }

    /**
     * The ids of the devices if none was chosen before.
     *
     * @param isAlone whether one of them can have the sensor's own id
     */
    static List<String> names(String base, List<Device> devices, boolean isAlone) {
        // Devices with one of the three main quantities are named as if there were no others. So they keep the names from
        // before further quantities existed.
        List<Device> main = devices.stream().filter(DeviceIds::isMain).toList();
        boolean hasMain = !main.isEmpty();
        List<Device> rest = devices.stream().filter(d -> !isMain(d)).toList();
        return devices.stream().map(d -> isMain(d) ? name(base, d, main, isAlone) : name(base, d, rest, isAlone && !hasMain)).toList();
    }

    private static boolean isMain(Device device) {
        return device.channels().stream().anyMatch(c -> !c.isFurther());
    }

    private static String name(String base, Device d, List<Device> all, boolean isAlone) {
        if (isAlone && all.size() == 1) {
            return base;
        }
        String name = called(d);
        StringBuilder id = new StringBuilder(base);
        if (!isAlone || !all.stream().allMatch(o -> o.dir().equals(d.dir()))) {
            id.append('-').append(name);
        }
        if (!d.address().isEmpty() && all.stream().anyMatch(o -> name.equals(called(o)) && !o.dir().equals(d.dir()))) {
            id.append('-').append(d.address());
        }
        if (all.stream().filter(o -> o.dir().equals(d.dir())).count() > 1) {
            id.append('-').append(d.part());
        }
        return SensorIds.safe(id.toString());
    }

    private static String called(Device device) {
        return device.label().isEmpty() ? device.chip() : device.label();
    }

    private static String unused(String id, SettledIds settled) {
        String free = id;
        for (int n = 2; settled.isTaken(free); n++) {
            String suffix = "-" + n;
            free = id.substring(0, Math.min(id.length(), Ids.MAX_LENGTH - suffix.length())) + suffix;
        }
        return free;
    }
}
