package sensornet.sensor.device;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the serial ports that a device may be connected to. Never opens a port, because that would reset an Arduino. */
final class SerialPorts {
    private SerialPorts() {
    }

    /** Lists each port once, preferring its {@code serial/by-id} path, which stays the same in a different USB socket. */
    static List<HostSensors.Found> in(Path dev) {
        List<HostSensors.Found> found = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        List<Path> ports = Stream.concat(Sysfs.list(dev.resolve("serial/by-id"), "*").stream(),
                Sysfs.list(dev, "{serial[0-9],ttyUSB*,ttyACM*}").stream()).toList();
        for (Path port : ports) {
            String name = Sysfs.realName(port);
            if (!name.isEmpty() && seen.add(name)) {
                String problem = Files.isReadable(port) ? "" : "this user may not read it: add the user to the group dialout";
                found.add(new HostSensors.Found("serial", name, "", "", "", Collections.emptySortedMap(), problem,
                        "serial:" + port + "@9600"));
            }
        }
        return found;
    }
}
