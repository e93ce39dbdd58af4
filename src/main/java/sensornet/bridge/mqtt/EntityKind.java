package sensornet.bridge.mqtt;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What Home Assistant wants to know of a quantity. Its name tells: it ends in the unit.
 *
 * @param name of the quantities that are meant
 * @param ending the unit in the name; what is before it becomes the label
 * @param deviceClass null if there is none
 * @param unit null if there is none
 */
record EntityKind(Pattern name, Pattern ending, String deviceClass, String unit, String stateClass) {
    private static final String MEASUREMENT = "measurement";
    private static final String TOTAL = "total_increasing";
    private static final String PARTICLES = "\u00b5g/m\u00b3";
    private static final String STORED = naming("stored|remaining|capacity|available");
    /** The first one that fits counts. */
    private static final List<EntityKind> KNOWN = List.of(
            kind("color_temperature", "k", null, "K"),
            // A last letter may be a phase or a channel. Then the unit is unknown, and a wrong one is worse than none.
            plain("(.*_)?(phase|channel|ch)_[a-z]"),
            plain(naming("voltage|volts?|current|power|energy|frequency|factor|humidity|pressure") + "_[cfk]", "temp"),
            plain(naming("voltage|volts?|power|energy|frequency|factor|temp|temperature|humidity|pressure|level") + "_a", "current"),
            plain(naming("current|energy|temp|temperature|humidity|pressure") + "_v", "volt"),
            plain(naming("voltage|current|temp|temperature|humidity|pressure") + "_w", "power"),
            kind(".*", "c", "temperature", "\u00b0C"),
            kind(".*", "f", "temperature", "\u00b0F"),
            kind(".*", "k", "temperature", "K"),
            kind("(.*_)?humidity", "pct", "humidity", "%"),
            kind("(.*_)?moisture", "pct", "moisture", "%"),
            kind("(.*_)?battery", "pct", "battery", "%"),
            kind(".*", "pct", null, "%"),
            kind("pressure", "hpa", "atmospheric_pressure", "hPa"),
            kind(".*", "hpa", "pressure", "hPa"),
            kind(".*", "kpa", "pressure", "kPa"),
            kind(".*", "pa", "pressure", "Pa"),
            kind("(.*_)?co2", "ppm", "carbon_dioxide", "ppm"),
            kind("(.*_)?co", "ppm", "carbon_monoxide", "ppm"),
            kind("(.*_)?t?voc", "ppb", "volatile_organic_compounds_parts", "ppb"),
            kind(".*", "ppm", null, "ppm"),
            kind(".*", "ppb", null, "ppb"),
            kind("(.*_)?pm1", "ug_m3", "pm1", PARTICLES),
            kind("(.*_)?pm2[_p]?5", "ug_m3", "pm25", PARTICLES),
            kind("(.*_)?pm10", "ug_m3", "pm10", PARTICLES),
            kind("(.*_)?t?voc", "ug_m3", "volatile_organic_compounds", PARTICLES),
            kind(".*", "ug_m3", null, PARTICLES),
            kind(".*", "lux", "illuminance", "lx"),
            kind(".*", "w_m2", "irradiance", "W/m\u00b2"),
            kind("(.*_)?(wind|gust).*", "m_s", "wind_speed", "m/s"),
            kind("(.*_)?(wind|gust).*", "km_h", "wind_speed", "km/h"),
            kind(".*", "m_s", "speed", "m/s"),
            kind(".*", "km_h", "speed", "km/h"),
            kind("(.*_)?wind.*", "deg", "wind_direction", "\u00b0", "measurement_angle"),
            kind(".*", "deg", null, "\u00b0"),
            kind(".*", "mm_h", "precipitation_intensity", "mm/h"),
            // Rain gauges count up, as rtl_433 reports them. A name that says otherwise is the amount of a sliding period.
            kind("(.*_)?(rain|precipitation)(fall)?(_(total|today|daily|day|week|month|year))?\\d?", "mm", "precipitation", "mm", TOTAL),
            kind("(.*_)?(rain|precipitation).*", "mm", "precipitation", "mm"),
            kind("(.*_)?(rain|precipitation)(fall)?(_total)?", "in", "precipitation", "in", TOTAL),
            kind("(.*_)?(rain|precipitation).*", "in_h", "precipitation_intensity", "in/h"),
            kind(".*", "mm", "distance", "mm"),
            kind(".*", "cm", "distance", "cm"),
            kind(".*", "m", "distance", "m"),
            kind(".*", "km", "distance", "km"),
            kind(".*", "us_cm", "conductivity", "\u00b5S/cm"),
            kind(".*", "mv", "voltage", "mV"),
            kind(".*", "v", "voltage", "V"),
            kind(".*", "ma", "current", "mA"),
            kind(".*", "a", "current", "A"),
            kind(".*", "kw", "power", "kW"),
            kind(".*", "w", "power", "W"),
            // What a battery holds goes up and down; as a total, each fall would be booked as a new meter.
            kind(STORED, "kwh", "energy_storage", "kWh"),
            kind(STORED, "wh", "energy_storage", "Wh"),
            kind(".*", "kwh", "energy", "kWh", TOTAL),
            kind(".*", "wh", "energy", "Wh", TOTAL),
            kind(".*", "j", "energy", "J", TOTAL),
            kind(".*", "hz", "frequency", "Hz"),
            kind(".*", "dbm", "signal_strength", "dBm"),
            kind(".*", "kg", "weight", "kg"),
            kind(".*", "ohm", null, "\u03a9"),
            kind(".*", "rpm", null, "rpm"),
            kind(".*", "db", null, "dB"),
            new EntityKind(Pattern.compile("(.*_)?ph"), Pattern.compile("$"), "ph", null, MEASUREMENT));
    private static final EntityKind OTHER = new EntityKind(Pattern.compile(".*"), Pattern.compile("$"), null, null, MEASUREMENT);

    private static EntityKind kind(String what, String ending, String deviceClass, String unit) {
        return kind(what, ending, deviceClass, unit, MEASUREMENT);
    }

    private static EntityKind kind(String what, String ending, String deviceClass, String unit, String stateClass) {
        return new EntityKind(Pattern.compile(what + "_" + ending), Pattern.compile("_" + ending + "$"), deviceClass, unit, stateClass);
    }

    /** Matches a name that has one of these words. */
    private static String naming(String words) {
        return "(.*_)?(" + words + ")\\d*(_.*)?";
    }

    /** A number without a unit. */
    private static EntityKind plain(String name) {
        return new EntityKind(Pattern.compile(name), Pattern.compile("$"), null, null, MEASUREMENT);
    }

    /** The same, except for names with that text in them. */
    private static EntityKind plain(String name, String except) {
        return plain("(?!.*" + except + ")" + name);
    }

    static EntityKind of(String quantity) {
        return KNOWN.stream().filter(kind -> kind.name.matcher(quantity).matches()).findFirst().orElse(OTHER);
    }

    /** For people: {@code soil_moisture_pct} is Soil moisture, and {@code co2_ppm} is CO2. */
    String label(String quantity) {
        String words = ending.matcher(quantity).replaceFirst("").replace('_', ' ');
        return words.matches("[a-z]{1,3}\\d.*|uv.*|t?voc") ? words.toUpperCase(Locale.ROOT)
                : Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }
}
