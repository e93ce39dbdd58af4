package sensornet.cli.setup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.cli.common.Opt;
import sensornet.domain.choice.ProbeIds;
import sensornet.replication.net.Adapter;
import sensornet.replication.net.BindAddress;
import sensornet.replication.net.NetException;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.device.HostSensors;

/** Detects the network interfaces and attached sensors that setup offers to the user. */
final class Hardware {
    private static final Duration READ_LIMIT = Duration.ofSeconds(10);
    /** Matches the hwmon chips that measure their surroundings. Most other chips measure the computer itself. */
    private static final Pattern ROOM_CHIPS = Pattern.compile("w1_slave_temp|\\b(sht|aht|hih|htu|hs300|chipcap|lm75|tmp10)");

    record AttachedSensor(HostSensors.Found found) {
        /**
         * Returns the {@code --sensor} value for this sensor. A 1-Wire probe is selected by its serial number, because a second probe could
         * otherwise take over its name and limits later.
         */
        String source() {
            String address = found.name().replaceFirst(".* at ", "");
            return ProbeIds.isSerial(address) ? found.kind() + ":" + address : found.option();
        }

        boolean isLikelyWanted() {
            return !found.temperature().isEmpty() && (found.kind().equals("iio") || ROOM_CHIPS.matcher(found.name()).find());
        }

        boolean isReadBy(SensorSpec spec) {
            if (!spec.source().equals(found.kind())) {
                return false;
            }
            String selector = spec.argument().replaceFirst("@\\d+$", "");
            boolean isWordOfName = List.of(found.name().split("[ ()]+")).contains(selector);
            boolean isDevicePath = selector.equals("/dev/" + found.name());
            boolean isAsOffered = found.option().replaceFirst("@\\d+$", "").equals(spec.source() + ":" + selector);
            return selector.isEmpty() || isWordOfName || isDevicePath || isAsOffered;
        }

        /** Returns the temperature, or null if the sensor reported none. */
        Double celsius() {
            return found.temperature().matches("-?\\d+(\\.\\d+)?") ? Double.valueOf(found.temperature()) : null;
        }

        String label() {
            List<String> values = new ArrayList<>(List.of(found.temperature() + " °C", found.humidity() + " %", found.pressure() + " hPa"));
            found.further().forEach((name, value) -> values.add(name + " " + value));
            values.add(found.trouble());
            values.removeIf(value -> value.isEmpty() || value.startsWith(" "));
            return found.name() + " (" + (values.isEmpty() ? source() : String.join(", ", values)) + ")";
        }
    }

    private Hardware() {
    }

    static void askInterface(HostOptions options, Prompter prompter, Path sysfs) throws IOException {
        List<Adapter> found = Adapter.all();
        prompter.list("Network interfaces:", found, nic -> nic.name() + " (" + nic.address() + ")");
        String offered = options.get(Opt.BIND, found.isEmpty() ? Opt.BIND.byDefault : found.get(0).name());
        options.set(Opt.BIND, prompter.<String>ask("Interface that reaches the other hosts", offered,
                answer -> answer.matches("\\d+") ? Prompter.pick(answer, found).name() : checkInterface(answer, sysfs)));
    }

    /**
     * Returns the text if it names an address or an interface of this host. The interface may be down.
     *
     * @throws IllegalArgumentException if it names neither; the message lists the available interfaces
     */
    static String checkInterface(String text, Path sysfs) throws IOException {
        boolean isInSysfs = text.matches("\\w[\\w.-]*") && Files.exists(sysfs.resolve("class/net").resolve(text));
        if (isInSysfs || NetworkInterface.getByName(text) != null) {
            return text;
        }
        // A mistyped interface name must not cause a DNS lookup.
        boolean isName = text.matches("[A-Za-z][\\w-]*") && !text.equals("localhost");
        if (!isName && isOwnAddress(text)) {
            return text;
        }
        throw new IllegalArgumentException("'" + text + "' is neither an interface nor an address of this host: set --bind to one of "
                + Adapter.all().stream().map(Adapter::name).collect(Collectors.joining(", ")));
    }

    static boolean isOwnAddress(String text) {
        try {
            BindAddress.find(text);
            return true;
        } catch (NetException e) {
            return false;
        }
    }

    static List<AttachedSensor> sensors(Path sysfs) throws IOException {
        try {
            return HostSensors.list(sysfs, READ_LIMIT).stream().map(AttachedSensor::new).toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
