package sensornet.sensor.device;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.payload.Payload;
import sensornet.sensor.source.HumidityUnit;
import sensornet.sensor.source.Quantity;

/**
 * Devices of the kernel's Industrial I/O: BME280, SCD30, light sensors, converters and so on. An attribute
 * {@code in_temp_input} is in thousandths of a degree Celsius, {@code in_humidityrelative_input} in thousandths of a
 * percent (see {@link HumidityUnit}), {@code in_pressure_input} in kPa; {@link IioType} has the other types. Where there
 * is no {@code _input}, the value is {@code (_raw + _offset) * _scale} in the same unit. {@link IioQuirks} has the exceptions.
 */
final class IioDevices implements Device.Finder {
    /**
     * Digits for the product of a further quantity: more than any converter has, and not more than the kernel's scales
     * have.
     */
    private static final int FURTHER_DIGITS = 9;

    /**
     * The names that a channel can have, the preferred ones first: {@code in_temp}, {@code in_temp0}, then those of
     * infrared thermometers.
     */
    private static final List<String> VARIANTS = List.of("\\d*", "_ambient", "_object");

    private final Path bus;
    private final Sysfs.Reader reader;

    /** @param sysfs {@code /sys} */
    IioDevices(Path sysfs, Sysfs.Reader reader) {
        this.bus = sysfs.resolve("bus/iio/devices");
        this.reader = reader;
    }

    @Override
    public String kind() {
        return "iio";
    }

    @Override
    public List<Device> all() {
        return Sysfs.list(bus, "iio:device*").stream().flatMap(dir -> in(dir).stream()).toList();
    }

    @Override
    public List<Device> in(Path dir) {
        Map<String, IioChannel> found = new LinkedHashMap<>();
        for (String kind : List.of("input", "raw")) {
            for (Path file : Sysfs.list(dir, "in_*_" + kind)) {
                IioChannel channel = IioChannel.of(Sysfs.name(file));
                if (channel != null) {
                    found.putIfAbsent(channel.name(), channel);
                }
            }
        }
        List<Device.Channel> channels = new ArrayList<>();
        List<String> others = new ArrayList<>();
        String name = Sysfs.textOrNone(dir.resolve("name"));
        String address = address(dir);
        String model = name.equals(address) ? model(dir, name) : name;
        IioQuirks quirks = IioQuirks.of(model);
        first(dir, quirks, Quantity.TEMPERATURE, "temp", found, channels);
        first(dir, quirks, Quantity.HUMIDITY, "humidityrelative", found, channels);
        first(dir, quirks, Quantity.PRESSURE, "pressure", found, channels);
        further(dir, quirks, found.values(), channels, others);
        if (channels.isEmpty()) {
            return List.of(); // an output converter, or a counter
        }
        return List.of(new Device(kind(), name, model, Sysfs.textOrNone(dir.resolve("label")),
                address, "", "", dir, List.copyOf(channels), List.copyOf(others)));
    }

    /**
     * The entry of a device is a link into the hierarchy of the hardware. One level above its target is the chip on its
     * bus.
     */
    private static String address(Path dir) {
        try {
            Path parent = Files.isSymbolicLink(dir) ? dir.toRealPath().getParent() : null;
            return parent == null ? "" : Sysfs.name(parent);
        } catch (IOException e) {
            return "";
        }
    }

    /** Some drivers (HDC100x, Si7020) use the address as the name of the device. Then the hardware has the real name. */
    private static String model(Path dir, String name) {
        try {
            String hardware = Sysfs.textOrNone(dir.toRealPath().resolveSibling("name"));
            return hardware.isEmpty() ? name : hardware;
        } catch (IOException e) {
            return name;
        }
    }

    /** Removes from {@code found} the channel that goes into the reading's own field for that quantity. */
    private void first(Path dir, IioQuirks quirks, Quantity quantity, String type, Map<String, IioChannel> found, List<Device.Channel> channels) {
        for (String variant : VARIANTS) {
            for (IioChannel channel : found.values()) {
                if (channel.name().matches("in_" + type + variant)) {
                    channels.add(main(dir, quirks, quantity, channel));
                    found.remove(channel.name());
                    return;
                }
            }
        }
    }

    private Device.Channel main(Path dir, IioQuirks quirks, Quantity quantity, IioChannel channel) {
        if (!channel.isRaw()) {
            return Device.Channel.of(quantity, () -> quirks.input(quantity, value(dir, quirks, channel)));
        }
        BigDecimal scale;
        try {
            scale = part(dir, channel, "_scale", BigDecimal.ONE);
        } catch (IOException e) {
            scale = null; // each read tries it again, and reports it
        }
        return Device.Channel.scaled(quantity, quirks.isWhole(quantity, scale), () -> value(dir, quirks, channel));
    }

    private void further(Path dir, IioQuirks quirks, Collection<IioChannel> found, List<Device.Channel> channels, List<String> others) {
        ChannelNames names = new ChannelNames();
        int most = channels.size() + Payload.MOST_FURTHER;
        for (IioChannel channel : found) {
            IioType type = IioType.named(channel.type());
            boolean hasUnit = type != null && (!channel.isRaw() || type.hasUnitWithoutScale() || file(dir, channel, "_scale") != null);
            IioQuirks.Further further = hasUnit ? quirks.further(channel, type) : null;
            String name = further == null || channels.size() == most ? null : names.next(Sysfs.textOrNone(dir.resolve(channel.name() + "_label")),
                    further.word(), further.unit());
            if (name == null) {
                others.add(channel.name());
            } else {
                channels.add(new Device.Channel(null, name, further.shift(), type.isMovement(),
                        () -> rounded(channel, value(dir, quirks, channel))));
            }
        }
    }

    private static BigDecimal rounded(IioChannel channel, BigDecimal value) {
        if (!channel.isRaw()) {
            return value;
        }
        int digits = Math.max(0, FURTHER_DIGITS - (value.precision() - value.scale()));
        return (value.scale() <= digits ? value : value.setScale(digits, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    }

    private BigDecimal value(Path dir, IioQuirks quirks, IioChannel channel) throws IOException {
        if (!channel.isRaw()) {
            return Sysfs.number(reader, dir.resolve(channel.name() + "_input"));
        }
        BigDecimal raw = Sysfs.number(reader, dir.resolve(channel.name() + "_raw"));
        return quirks.scaled(raw, part(dir, channel, "_offset", BigDecimal.ZERO), part(dir, channel, "_scale", BigDecimal.ONE));
    }

    private BigDecimal part(Path dir, IioChannel channel, String suffix, BigDecimal none) throws IOException {
        Path file = file(dir, channel, suffix);
        return file == null ? none : Sysfs.number(reader, file);
    }

    /** The channel's own attribute, or the one that it shares with others; null if there is none. */
    private static Path file(Path dir, IioChannel channel, String suffix) {
        return channel.bases().stream().map(base -> dir.resolve(base + suffix)).filter(Files::exists).findFirst().orElse(null);
    }
}
