package sensornet.sensor.device;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sensornet.domain.choice.ProbeFamily;
import sensornet.model.payload.Payload;
import sensornet.sensor.source.Quantity;

/**
 * Chips of the kernel's hardware monitoring: processors, disks, boards, power meters, and SHT3x and its like.
 * {@code tempN_input} is in thousandths of a degree Celsius, {@code humidityN_input} in thousandths of a percent; those
 * with the same N are one sensor. If a chip has only one temperature, everything else that it measures belongs to the
 * same sensor. If it has several, everything else is a separate sensor.
 */
final class HwmonDevices implements Device.Finder {

    /** One kind of attribute, from Documentation/hwmon/sysfs-interface.rst. */
    private record Kind(String type, String unit, int shift) {
    }

    /** One file, such as {@code power1_average}. */
    private record Attribute(Kind kind, String name, String end) {
    }

    private static final List<Kind> FURTHER = List.of(new Kind("in", "_v", -3), new Kind("fan", "_rpm", 0), new Kind("power", "_w", -6),
            new Kind("curr", "_a", -3), new Kind("energy", "_j", -6));

    /** Boards have dozens of voltages and fans. If a chip has more than this, they are recorded only on request. */
    private static final int FEW = 8;

    private final Path chips;
    private final Sysfs.Reader reader;

    /** @param sysfs {@code /sys} */
    HwmonDevices(Path sysfs, Sysfs.Reader reader) {
        this.chips = sysfs.resolve("class/hwmon");
        this.reader = reader;
    }

    @Override
    public String kind() {
        return "hwmon";
    }

    @Override
    public List<Device> all() {
        return Sysfs.list(chips, "hwmon*").stream().flatMap(dir -> in(dir).stream()).toList();
    }

    @Override
    public List<Device> in(Path chip) {
        // Kernels before 3.15 have the attributes of most chips one level down.
        Path dir = Files.exists(chip.resolve("name")) ? chip : chip.resolve("device");
        TreeSet<Integer> numbers = new TreeSet<>(numbers(dir, "temp", "_input"));
        numbers.addAll(numbers(dir, "humidity", "_input"));
        List<String> others = new ArrayList<>();
        List<Device.Channel> further = further(dir, others);
        List<Device> devices = new ArrayList<>();
        for (int n : numbers) {
            List<Device.Channel> channels = new ArrayList<>();
            channel(dir, Quantity.TEMPERATURE, "temp" + n, channels);
            channel(dir, Quantity.HUMIDITY, "humidity" + n, channels);
            String file = (Files.exists(dir.resolve("temp" + n + "_input")) ? "temp" : "humidity") + n;
            String label = Sysfs.textOrNone(dir.resolve(file + "_label"));
            if (numbers.size() == 1) {
                channels.addAll(further);
            }
            devices.add(device(chip, dir, file, label.isEmpty() ? file : label, channels, numbers.size() == 1 ? others : List.of()));
        }
        if (numbers.size() != 1 && !further.isEmpty()) {
            String part = numbers.isEmpty() ? "" : Device.REST;
            devices.add(device(chip, dir, part, part, further, others));
        }
        return devices;
    }

    private Device device(Path chip, Path dir, String file, String part, List<Device.Channel> channels, List<String> others) {
        String name = Sysfs.textOrNone(dir.resolve("name"));
        String address = Sysfs.realName(chip.resolve("device"));
        String model = name.equals(WiredProbes.CHIP) && ProbeFamily.isThermocouple(address) ? "max31850" : name;
        return new Device(kind(), name, model, "", address, file, part, chip, List.copyOf(channels), List.copyOf(others));
    }

    private static TreeSet<Integer> numbers(Path dir, String type, String end) {
        TreeSet<Integer> numbers = new TreeSet<>();
        for (Path file : Sysfs.list(dir, type + "*" + end)) {
            String number = Sysfs.name(file).replaceAll("^" + type + "|" + end + "$", "");
            if (number.matches("\\d{1,6}")) {
                numbers.add(Integer.valueOf(number));
            }
        }
        return numbers;
    }

    private void channel(Path dir, Quantity quantity, String name, List<Device.Channel> channels) {
        if (Files.exists(dir.resolve(name + "_input"))) {
            Device.Read read = () -> value(dir, name, "_input");
            boolean isProbe = Sysfs.textOrNone(dir.resolve("name")).equals(WiredProbes.CHIP);
            channels.add(Device.Channel.of(quantity, isProbe ? () -> Scratchpad.checked(read.value(), reader, dir) : read));
        }
    }

    private List<Device.Channel> further(Path dir, List<String> others) {
        List<Attribute> attributes = new ArrayList<>();
        for (Kind kind : FURTHER) {
            Set<Integer> measured = numbers(dir, kind.type, "_input");
            measured.forEach(n -> attributes.add(new Attribute(kind, kind.type + n, "_input")));
            // Some power meters and graphics cards have only an average.
            numbers(dir, kind.type, "_average").stream().filter(n -> !measured.contains(n))
                    .forEach(n -> attributes.add(new Attribute(kind, kind.type + n, "_average")));
        }
        List<Device.Channel> channels = new ArrayList<>();
        ChannelNames names = new ChannelNames();
        for (Attribute a : attributes) {
            String name = channels.size() == Payload.MOST_FURTHER ? null
                    : names.next(Sysfs.textOrNone(dir.resolve(a.name + "_label")), a.name, a.kind.unit);
            if (name == null) {
                others.add(a.name);
            } else {
                channels.add(new Device.Channel(null, name, a.kind.shift, attributes.size() > FEW, () -> value(dir, a.name, a.end)));
            }
        }
        return channels;
    }

    /** For amdgpu, {@code fan1_enable} is 0 while the card controls the fan itself, which it usually does. */
    private static boolean isFanMode(Path dir, String name) {
        return name.startsWith("fan") && Sysfs.textOrNone(dir.resolve("name")).equals("amdgpu");
    }

    /** A chip gives some number even if it knows that its sensor is broken or off. */
    private BigDecimal value(Path dir, String name, String end) throws IOException {
        Path enable = dir.resolve(name + "_enable");
        if (Files.exists(enable) && !isFanMode(dir, name) && reader.read(enable).equals("0")) {
            throw new IOException("it is switched off (" + enable + " is 0)");
        }
        Path fault = dir.resolve(name + "_fault");
        if (Files.exists(fault) && !reader.read(fault).equals("0")) {
            throw new IOException("the chip reports a fault of its sensor (" + fault + " is not 0)");
        }
        return Sysfs.number(reader, dir.resolve(name + end));
    }
}
