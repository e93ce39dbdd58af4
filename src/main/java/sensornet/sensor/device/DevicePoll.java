package sensornet.sensor.device;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import sensornet.model.payload.Numbers;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.guard.Retry;
import sensornet.sensor.guard.Spells;
import sensornet.sensor.source.HumidityUnit;
import sensornet.sensor.source.PolledSource;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Reading;
import sensornet.sensor.source.TemperatureUnit;
import sensornet.sensor.source.Texts;
import sensornet.sensor.source.Timestamps;

/**
 * Reads one {@link Device}. A quantity that cannot be read is tried again, then left out and reported, so a reading has
 * all the values that could be read. A device that is gone, or not there yet, is looked for at every read. Not
 * thread-safe.
 */
final class DevicePoll implements PolledSource.Poll {
    /** Digits after the point for the product of a raw value and a scale, in our unit. */
    private static final int SCALED_DIGITS = 3;

    private final String sensor;
    private final Supplier<Device> find;
    private final TemperatureUnit temperatureUnit;
    private final HumidityUnit humidityUnit;
    private final Spells spells;
    private final Retry.Pause pause;
    private volatile Device device;
    /** The hardware of the device when it was found. */
    private String hardware;

    /**
     * @param device null if it is not there yet
     * @param find looks for it; null if it is not there
     * @param spells reports what cannot be read
     */
    DevicePoll(String sensor, Device device, Supplier<Device> find, HumidityUnit humidityUnit, Spells spells,
               Retry.Pause pause) {
        this(sensor, device, find, TemperatureUnit.AUTO, humidityUnit, spells, pause);
    }

    DevicePoll(String sensor, Device device, Supplier<Device> find, TemperatureUnit temperatureUnit, HumidityUnit humidityUnit,
               Spells spells, Retry.Pause pause) {
        this.temperatureUnit = temperatureUnit;
        this.sensor = sensor;
        this.device = device;
        this.hardware = hardware(device);
        this.find = find;
        this.humidityUnit = humidityUnit;
        this.spells = spells;
        this.pause = pause;
    }

    /** As of the last read; null if it was not there. Any thread. */
    Device device() {
        return device;
    }

    /** The values that the device can give, as far as they are known. Any thread. */
    Ranges ranges(Ranges kind) {
        Device now = device;
        return now == null ? kind : Ranges.ofChip(now.model(), kind);
    }

    @Override
    public List<Reading> read(Instant now) throws IOException, InterruptedException {
        Device device = this.device;
        // Two thermometers that were unplugged and came back may have changed their numbers since the last read.
        if (device == null || hardware.isEmpty() || !hardware.equals(hardware(device))) {
            device = find.get();
            this.device = device;
            hardware = hardware(device);
        }
        if (device == null) {
            throw new IOException("the device is not there");
        }
        Map<Quantity, String> values = new EnumMap<>(Quantity.class);
        SortedMap<String, String> further = new TreeMap<>();
        for (Device.Channel channel : device.channels()) {
            String what = "reading of " + channel.name();
            try {
                String text = Retry.of(() -> text(channel), pause);
                if (channel.isFurther()) {
                    further.put(channel.name(), text);
                } else {
                    values.put(channel.quantity(), text);
                }
                spells.good(what, text);
            } catch (IOException e) {
                spells.bad(what, "no " + channel.name() + " from " + device.shown() + ", asked "
                        + Retry.ATTEMPTS + " times: " + Texts.reason(e));
            }
        }
        return values.isEmpty() && further.isEmpty() ? List.of() : List.of(new Reading(sensor, Timestamps.format(now),
                values.getOrDefault(Quantity.TEMPERATURE, ""), values.getOrDefault(Quantity.HUMIDITY, ""),
                values.getOrDefault(Quantity.PRESSURE, ""), further));
    }

    /** Where the kernel shows the hardware behind the device's number; "" if the device is not there. */
    private static String hardware(Device device) {
        try {
            Path link = device == null ? null : device.dir().resolve("device");
            return link == null ? "" : device.dir().toRealPath() + (Files.exists(link) ? " " + link.toRealPath() : "");
        } catch (IOException e) {
            return "";
        }
    }

    private BigDecimal inOurUnit(Device.Channel channel, BigDecimal value) {
        if (channel.quantity() == Quantity.HUMIDITY && (humidityUnit != HumidityUnit.AUTO || !channel.isScaled())) {
            return humidityUnit.toPercent(value);
        }
        return value.movePointRight(channel.quantity() == Quantity.TEMPERATURE ? temperatureUnit.shift(channel.shift()) : channel.shift());
    }

    /** The value in our unit. Every digit that the kernel has printed is kept; only our own products are rounded. */
    private String text(Device.Channel channel) throws IOException {
        BigDecimal value = inOurUnit(channel, channel.read().value());
        boolean isLong = channel.isScaled() && value.scale() > SCALED_DIGITS;
        String text = (isLong ? value.setScale(SCALED_DIGITS, RoundingMode.HALF_EVEN) : value).toPlainString();
        if (!Numbers.isNumber(text)) {
            throw new IOException("the value " + Texts.shown(text) + " has too many digits");
        }
        return text;
    }
}
