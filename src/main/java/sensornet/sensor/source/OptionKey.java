package sensornet.sensor.source;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import sensornet.base.text.DurationText;
import sensornet.base.text.ZoneNames;
import sensornet.model.payload.QuantityNames;

/** What {@code --sensor-option} can set. */
public enum OptionKey {
    TEMPERATURE_OFFSET, HUMIDITY_OFFSET, PRESSURE_OFFSET,
    TEMPERATURE_RANGE, HUMIDITY_RANGE, PRESSURE_RANGE,
    TEMPERATURE_UNIT, HUMIDITY_UNIT, TIME_LIMIT,
    MAP, ONLY, DROP, DEDUP, TIME_ZONE,
    ENCODING, TOKEN_FILE, SHARED;

    private static final String NAME = "such as co2_ppm: a lowercase letter followed by a-z, 0-9 or _, at most " + QuantityNames.MAX_LENGTH
            + " characters";

    /** The keys of every source whose values are checked. */
    public static final Set<OptionKey> VALUES = Collections.unmodifiableSet(EnumSet.range(TEMPERATURE_OFFSET, PRESSURE_RANGE));

    /** The keys of every source that reads lines with named values. */
    public static final Set<OptionKey> FIELDS = Collections.unmodifiableSet(EnumSet.range(MAP, TIME_ZONE));

    /** The key as in the option, such as {@code humidity-unit}. */
    public String word() {
        return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    static OptionKey offset(Quantity quantity) {
        return switch (quantity) {
            case TEMPERATURE -> TEMPERATURE_OFFSET;
            case HUMIDITY -> HUMIDITY_OFFSET;
            case PRESSURE -> PRESSURE_OFFSET;
        };
    }

    static OptionKey range(Quantity quantity) {
        return switch (quantity) {
            case TEMPERATURE -> TEMPERATURE_RANGE;
            case HUMIDITY -> HUMIDITY_RANGE;
            case PRESSURE -> PRESSURE_RANGE;
        };
    }

    /** The key with that word, or null. */
    static OptionKey named(String word) {
        return Arrays.stream(values()).filter(k -> k.word().equals(word)).findFirst().orElse(null);
    }

    public static String words(Set<OptionKey> keys) {
        return keys.isEmpty() ? "none" : keys.stream().map(OptionKey::word).collect(Collectors.joining(", "));
    }

    /**
     * Checks a value and returns it in the form in which {@link SensorOptions} reads it.
     *
     * @throws IllegalArgumentException with the rest of a sentence that begins with the value
     */
    String normalise(String value) {
        switch (this) {
            case TEMPERATURE_OFFSET, HUMIDITY_OFFSET, PRESSURE_OFFSET -> {
                if (!value.matches("[+-]?\\d{1,9}(\\.\\d{1,9})?")) {
                    throw new IllegalArgumentException("must be a number such as -0.7");
                }
                return new BigDecimal(value).toPlainString();
            }
            case TEMPERATURE_RANGE, HUMIDITY_RANGE, PRESSURE_RANGE -> {
                return Range.parse(value).toString();
            }
            case TEMPERATURE_UNIT -> {
                TemperatureUnit.named(value);
                return value;
            }
            case HUMIDITY_UNIT -> {
                HumidityUnit.named(value);
                return value;
            }
            case ENCODING -> {
                return Encodings.named(value).name();
            }
            case TOKEN_FILE -> {
                if (value.isBlank()) {
                    throw new IllegalArgumentException("must be the name of a file, or none");
                }
                return value;
            }
            case SHARED -> {
                if (!value.equals("true") && !value.equals("false")) {
                    throw new IllegalArgumentException("must be true or false");
                }
                return value;
            }
            case MAP -> {
                return mapping(value);
            }
            case ONLY, DROP -> {
                return Arrays.stream(value.split(",", -1)).map(String::strip)
                        .map(name -> this == DROP && name.equals("sensor_id") ? name : quantity(name)).collect(Collectors.joining(","));
            }
            case TIME_ZONE -> {
                return ZoneNames.parse(value, ZoneId.systemDefault()).map(ZoneId::getId)
                        .orElseThrow(() -> new IllegalArgumentException("must be a time zone such as Europe/Berlin, UTC or +01:00"));
            }
            default -> {
                Duration duration = DurationText.parse(value);
                if (duration.toMillis() < 1) {
                    throw new IllegalArgumentException("must be at least 1ms");
                }
                return duration.toString();
            }
        }
    }

    /**
     * Checks {@code PATH:NAME}, and puts the path into the form of {@link FieldNames}. The path ends at the last colon,
     * because it may contain colons itself.
     */
    private static String mapping(String value) {
        int colon = value.lastIndexOf(':');
        String name = value.substring(colon + 1);
        if (colon < 1 || value.substring(0, colon).isBlank()) {
            throw new IllegalArgumentException("must be PATH:NAME such as BME280.Temperature:temperature_c");
        }
        boolean known = QuantityNames.COLUMNS.contains(name) && !name.equals("sequence");
        if (!known && !QuantityNames.isName(name)) {
            throw new IllegalArgumentException("must end in a quantity name " + NAME);
        }
        return FieldNames.of(value.substring(0, colon)) + ':' + name;
    }

    private static String quantity(String name) {
        for (Quantity each : Quantity.values()) {
            if (name.equals(each.column) || name.equals(each.word)) {
                return each.column;
            }
        }
        if (!QuantityNames.isName(name)) {
            throw new IllegalArgumentException("must be comma-separated quantity names " + NAME);
        }
        return name;
    }
}
