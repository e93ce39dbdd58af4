package sensornet.sensor.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Texts;

/** Reads the weather sentences of NMEA 0183: {@code MDA}, {@code MTW} and {@code XDR}. */
final class NmeaSentence {
    private static final Pattern START = Pattern.compile("[$!][A-Z][A-Z0-9]{3,5}[,*]");
    private static final Pattern WHOLE = Pattern.compile(".([^*]*+)\\*(\\p{XDigit}{2})");
    private static final Pattern NUMBER = Pattern.compile("[-+]?(?:\\d{1,12}(?:\\.\\d{0,12})?|\\.\\d{1,12})");
    private static final int TALKER_LENGTH = 2;
    private static final int XDR_CELLS = 4;
    /** Names of transducers that measure the air, and so fill the main columns. Engines, tanks and the sea get extra columns. */
    private static final Pattern AIR = Pattern.compile("(?i)(?:env|outside|out|air|atmos|ambient|barometer|baro|temperature|temp"
            + "|pressure|press?|humidity|hum|rh|[thp0_ ])*+");
    /** The power of ten that converts each pressure unit to hPa: B is bar, P is pascal, and H is Vaisala's code for hPa. */
    private static final Map<String, Integer> HPA_EXPONENTS = Map.of("B", 3, "P", -2, "H", 0);
    /** The column name suffix for a transducer's type letter plus its unit letter. For example, "AD" is an angle in degrees. */
    private static final Map<String, String> SUFFIXES = Map.of("AD", "_deg", "UV", "_v", "IA", "_a", "DM", "_m", "FH", "_hz", "TR", "_rpm",
            "VP", "_pct", "EP", "_pct", "VM", "_m3", "HP", "_pct");

    private final List<String> cells;
    private final List<Field> fields = new ArrayList<>();

    private NmeaSentence(List<String> cells) {
        this.cells = cells;
    }

    /**
     * Returns the line's fields, an empty list for an unsupported sentence type, or null if the line is not an NMEA sentence.
     *
     * @throws IllegalArgumentException if the checksum is missing or wrong
     */
    static List<Field> fields(String line) {
        if (!START.matcher(line).lookingAt()) {
            return null;
        }
        Matcher whole = WHOLE.matcher(line);
        if (!whole.matches()) {
            throw new IllegalArgumentException("an NMEA sentence without its checksum may be cut off: " + Texts.shown(line));
        }
        if (whole.group(1).chars().reduce(0, (sum, c) -> sum ^ c) != Integer.parseInt(whole.group(2), 16)) {
            throw new IllegalArgumentException("an NMEA sentence with a wrong checksum: " + Texts.shown(line));
        }
        NmeaSentence sentence = new NmeaSentence(List.of(whole.group(1).split(",", -1)));
        switch (line.charAt(1) == 'P' ? "" : sentence.cell(0).substring(TALKER_LENGTH)) { // P marks a proprietary sentence.
            case "MDA" -> sentence.weather();
            case "MTW" -> sentence.add("water_temperature_c", sentence.celsius(1));
            case "XDR" -> sentence.transducers();
            default -> { }
        }
        return sentence.fields;
    }

    private void weather() {
        // MDA gives the pressure in both inHg and bar. Prefer inHg if the instrument rounds the value in bar to 10 hPa.
        String bars = cell(3);
        boolean isPrecise = bars.indexOf('.') >= 0 && bars.length() - bars.indexOf('.') > 3;
        if (isPrecise || cell(1).isEmpty()) {
            add(Quantity.PRESSURE.column, shifted(3, 3));
        } else {
            add("pressure_inhg", shifted(1, 0));
        }
        add(Quantity.TEMPERATURE.column, celsius(5));
        add("water_temperature_c", celsius(7));
        add(Quantity.HUMIDITY.column, shifted(9, 0));
        add("absolute_humidity", shifted(10, 0));
        add("dew_point_c", celsius(11));
        add("wind_direction_deg", shifted(13, 0));
        add("wind_direction_magnetic_deg", shifted(15, 0));
        add("wind_speed_kn", shifted(17, 0));
        add("wind_speed_m_s", shifted(19, 0));
    }

    /** Reads an XDR sentence, which has four cells for each transducer: type, value, unit and name. */
    private void transducers() {
        for (int i = 1; i + 1 < cells.size(); i += XDR_CELLS) {
            String type = cell(i);
            String unit = cell(i + 2);
            String name = cell(i + 3);
            boolean isAir = AIR.matcher(name).matches();
            if (type.equals("C")) {
                add(isAir ? Quantity.TEMPERATURE.column : Meaning.FURTHER + name + "_c", celsius(i + 1));
            } else if (type.equals("P") && HPA_EXPONENTS.containsKey(unit)) {
                add(isAir ? Quantity.PRESSURE.column : Meaning.FURTHER + name + "_hpa", shifted(i + 1, HPA_EXPONENTS.get(unit)));
            } else if (type.equals("H") && isAir) {
                add(Quantity.HUMIDITY.column, shifted(i + 1, 0));
            } else if (!cell(i + 1).isEmpty()) {
                fields.add(transducer(type, unit, name, shifted(i + 1, 0)));
            }
        }
    }

    /**
     * Creates the extra field for a transducer. Instruments number the transducers of each type from 0, and several types share a unit
     * letter. So a name such as "0" is not unique, and gets the type as a prefix: voltage 0 becomes {@code xdr_U_0_v}.
     */
    private static Field transducer(String type, String unit, String name, String value) {
        Field field = Field.of(Meaning.FURTHER + (name.isEmpty() ? "xdr_" + type : name) + SUFFIXES.getOrDefault(type + unit, '_' + unit),
                value);
        String kind = Meaning.FURTHER + "xdr_" + type;
        if (name.matches("\\d+")) {
            return field.renamed(SUFFIXES.containsKey(type + unit) ? kind + '_' + name + SUFFIXES.get(type + unit)
                    : kind + unit + '_' + name);
        }
        return name.contains("#") && !SUFFIXES.containsKey(type + unit) ? field.renamed(kind + unit + '_' + name) : field;
    }

    private String cell(int index) {
        return index < cells.size() ? cells.get(index).strip() : "";
    }

    /** Returns the cell's number times 10^places, without leading zeros. A cell that is not a number is returned unchanged. */
    private String shifted(int index, int places) {
        String cell = cell(index);
        return NUMBER.matcher(cell).matches() ? new BigDecimal(cell).movePointRight(places).toPlainString() : cell;
    }

    /** Converts a cell to °C, using the unit in the next cell. An unknown unit gives non-numeric text, which is reported later. */
    private String celsius(int index) {
        String number = shifted(index, 0);
        Unit unit = Unit.of(Quantity.TEMPERATURE, cell(index + 1).toLowerCase(Locale.ROOT));
        if (!NUMBER.matcher(number).matches()) {
            return number;
        }
        return unit == null ? number + " (" + cell(index + 1) + "?)" : unit.convert(number);
    }

    private void add(String name, String value) {
        if (value != null && !value.isEmpty()) {
            fields.add(Field.of(name, value));
        }
    }
}
