package sensornet.bridge.mqtt;

import java.util.List;
import java.util.Locale;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.UnitOfMeasure;
import sensornet.domain.quantity.ValueKind;

/**
 * A quantity in the words of Home Assistant.
 *
 * @param deviceClass null if there is none
 * @param unit null if there is none
 */
record EntityKind(String deviceClass, String unit, String stateClass) {
    /**
     * @param label of the quantities that are meant
     * @param endings of the units that Home Assistant accepts for this class. With any other, the entity has its unit and no class
     */
    private record DeviceClass(String name, String label, String endings) {
        boolean fits(ColumnMeaning meaning) {
            return meaning.unit().ending().matches(endings) && meaning.label().matches(label);
        }
    }

    /** The first one that fits counts. */
    private static final List<DeviceClass> CLASSES = List.of(
            new DeviceClass("temperature", "(?!colou?r ).*", "c|f|k"),
            new DeviceClass("humidity", "(.* )?humidity", "pct"),
            new DeviceClass("moisture", "(.* )?moisture", "pct"),
            new DeviceClass("battery", "(.* )?battery", "pct"),
            new DeviceClass("atmospheric_pressure", "pressure", "hpa"),
            new DeviceClass("pressure", ".*", "hpa|kpa|pa"),
            new DeviceClass("carbon_dioxide", "(.* )?co2", "ppm"),
            new DeviceClass("carbon_monoxide", "(.* )?co", "ppm"),
            new DeviceClass("volatile_organic_compounds_parts", "(.* )?t?voc", "ppb"),
            new DeviceClass("volatile_organic_compounds", "(.* )?t?voc", "ug_m3"),
            new DeviceClass("pm1", "(.* )?pm1", "ug_m3"),
            new DeviceClass("pm25", "(.* )?pm2[ p]?5", "ug_m3"),
            new DeviceClass("pm10", "(.* )?pm10", "ug_m3"),
            new DeviceClass("illuminance", ".*", "lux"),
            new DeviceClass("irradiance", ".*", "w_m2"),
            new DeviceClass("wind_speed", "(.* )?(wind|gust).*", "m_s|km_h"),
            new DeviceClass("speed", ".*", "m_s|km_h"),
            new DeviceClass("wind_direction", "(.* )?wind.*", "deg"),
            new DeviceClass("precipitation_intensity", ".*", "mm_h|in_h"),
            new DeviceClass("precipitation", "(.* )?(rain|precipitation).*", "mm|in"),
            new DeviceClass("distance", ".*", "mm|cm|m|km"),
            new DeviceClass("conductivity", ".*", "us_cm"),
            new DeviceClass("voltage", ".*", "mv|v"),
            new DeviceClass("current", ".*", "ma|a"),
            new DeviceClass("power", ".*", "kw|w"),
            new DeviceClass("energy", ".*", "kwh|wh|j"),
            new DeviceClass("frequency", ".*", "hz"),
            new DeviceClass("signal_strength", ".*", "dbm"),
            new DeviceClass("weight", ".*", "kg"),
            new DeviceClass("ph", "(.* )?ph", ""));

    static EntityKind of(String quantity) {
        ColumnMeaning meaning = ColumnMeaning.of(quantity);
        String name = CLASSES.stream().filter(each -> each.fits(meaning)).map(DeviceClass::name).findFirst().orElse(null);
        String unit = meaning.unit() == UnitOfMeasure.NONE ? null : meaning.unit().symbol();
        if (meaning.kind() == ValueKind.COUNTER) {
            return new EntityKind(name, unit, "total_increasing");
        }
        // The class energy is only for totals, and what a battery holds goes up and down.
        return new EntityKind("energy".equals(name) ? "energy_storage" : name, unit,
                "wind_direction".equals(name) ? "measurement_angle" : "measurement");
    }

    /** In ASCII, since Home Assistant makes the entity's id from it: {@code co2_ppm} is CO2. */
    String label(String quantity) {
        String words = ColumnMeaning.of(quantity).label();
        return words.matches("[a-z]{1,3}\\d.*|uv.*|t?voc") ? words.toUpperCase(Locale.ROOT)
                : Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }
}
