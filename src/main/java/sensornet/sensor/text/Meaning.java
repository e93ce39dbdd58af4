package sensornet.sensor.text;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import sensornet.sensor.source.FieldNames;

/**
 * What the name of a field says about its value.
 *
 * @param name the name of the quantity if it is recorded as a further one
 * @param unit the unit if it is one of the three main quantities, otherwise null
 * @param inner whether the field is in an inner object
 * @param saysUnit whether it may say the unit of any value beside it
 */
record Meaning(Kind kind, String name, Unit unit, boolean inner, boolean saysUnit) {
    /** What fields are for. */
    enum Kind {
        QUANTITY, ID,
        /** It names the sensor if the line has no {@link #ID}. Otherwise it is an ordinary value. */
        OTHER_ID,
        /** It tells devices apart that nothing else does. */
        SERIAL,
        TIME, SEQUENCE, UNIT
    }

    /** A name that begins with this is always that of a further quantity. */
    static final String FURTHER = "|";
    static final String SENSOR_ID = "sensor_id";
    /**
     * The fields that form the id of a sensor without {@link #SENSOR_ID}, in this order. In old versions of rtl_433, {@code id} can be the
     * kind of a device and {@code rid} its own number.
     */
    static final List<String> ID_PARTS = List.of("model", "topic", "device", "name", "id", "rid", "channel");
    // The names in the lists below have no underscores, see plain().

    /** What names one of several probes of a device. */
    static final List<String> PROBES = List.of("sensor", "sensorname", "probe", "rom", "address", "addr");
    /** The first one of these that a line has is used where none of the fields above is there. */
    static final List<String> OTHER_IDS = List.of("sensorid", "deviceid", "devid", "entityid", "statisticid", "deveui", "eui", "devicename", "friendlyname", "mac",
            "macaddress", "address", "addr", "rom", "serial", "serialnumber", "uniqueid", "imei", "sensor", "sensorname", "probe", "station", "node", "nodeid", "room", "location",
            "hostname", "host", "gerat", "raum", "standort");
    private static final Pattern SERIALS = Pattern.compile("(?:device|dev|sensor)?(?:serial(?:no|nr|num|number|id)?|sn|uid|mac(?:addr)?)"
            + "|(?:chip|esp\\d*|hardware|hw|station|logger|tag)id|seriennummer");
    /** These name the sensor also in an inner object, as in messages of The Things Network, ChirpStack and Zigbee2MQTT, or as {@code "device":{"id":7}}. */
    private static final Set<String> INNER_IDS = Set.of("sensorid", "deviceid", "deveui", "devicename", "sensorname", "friendlyname");
    /** Fields that can hold the time. The first valid one is the time of the reading. */
    static final List<String> TIMES = List.of("timestamp", "time", "datetime", "ts", "lastseen", "tst", "timestamputc", "timeutc", "datetimeutc", "dateutc",
            "recordedat", "createdat", "measuredat", "receivedat", "lastreported", "lastupdated", "lastchanged", "eventtime", "observationtime", "obstimeutc", "unix", "unixtime", "epoch",
            "timestampms", "timems", "epochms", "date");
    /** Some devices have extra fields for the units of their temperatures and pressures. Tasmota puts them into inner objects, too. */
    private static final Set<String> UNITS = Set.of("tempunit", "tempunits", "temperatureunit", "temperatureunits", "pressureunit", "pressureunits");
    /** It may belong to any of the values beside it. */
    private static final Set<String> ANY_UNIT = Set.of("unit", "units", "unitofmeasurement", "unitsystem", "uom", "scale");

    /** Tasmota puts the temperature of the processor beside those of the sensors. */
    private static final Set<String> PROCESSORS = Set.of("esp32", "cpu");

    static Meaning of(String path, String leaf) {
        if (path.startsWith(FURTHER)) {
            return new Meaning(Kind.QUANTITY, FieldNames.of(path.substring(FURTHER.length())), null, false, false);
        }
        if (path.equals("#")) {
            return new Meaning(Kind.SEQUENCE, "row", null, false, false);
        }
        String given = FieldNames.of(path);
        String name = given.equals("sensorid") ? SENSOR_ID : given;
        String plain = plain(FieldNames.of(leaf));
        boolean inner = !path.equals(leaf);
        if (UNITS.contains(plain)) {
            return new Meaning(Kind.UNIT, plain, null, inner, false);
        }
        Unit ofObject = inner && ANY_UNIT.contains(plain(FieldNames.of(object(path, leaf)))) ? Unit.of(FieldNames.of(leaf)) : null;
        if (ofObject != null) { // {"units":{"temperature":"F"}}
            return new Meaning(Kind.UNIT, ofObject.quantity().word, null, true, false);
        }
        Kind kind = !inner ? kind(name) : INNER_IDS.contains(plain) || INNER_IDS.contains(plain(name)) ? Kind.OTHER_ID : Kind.QUANTITY;
        boolean isMain = kind == Kind.QUANTITY && !isOfProcessor(path, leaf);
        return new Meaning(kind, name, isMain ? Unit.of(FieldNames.of(inner ? named(path, leaf) : leaf)) : null, inner, ANY_UNIT.contains(plain));
    }

    static boolean isOfProcessor(String path, String leaf) {
        return !path.equals(leaf) && PROCESSORS.contains(FieldNames.of(object(path, leaf)));
    }

    /** What says which quantity it is: also the name of the object in {@code {"temperature":{"value":21.5}}} and {@code {"temperature":{"F":70.7}}}. */
    private static String named(String path, String leaf) {
        String object = object(path, leaf);
        boolean isUnit = Unit.of(FieldNames.of(leaf)) == null && Unit.of(FieldNames.of(object)) != null;
        return leaf.equalsIgnoreCase("value") ? object : isUnit ? object + '_' + leaf : leaf;
    }

    /** The name of the object that the field is in. */
    private static String object(String path, String leaf) {
        int end = path.length() - leaf.length() - 1;
        return path.substring(path.lastIndexOf('.', end - 1) + 1, end);
    }

    private static Kind kind(String name) {
        String plain = plain(name);
        return name.equals("sequence") ? Kind.SEQUENCE : TIMES.contains(plain) ? Kind.TIME
                : name.equals(SENSOR_ID) || ID_PARTS.contains(name) ? Kind.ID : OTHER_IDS.contains(plain) ? Kind.OTHER_ID
                : ANY_UNIT.contains(plain) ? Kind.UNIT : SERIALS.matcher(plain).matches() ? Kind.SERIAL : Kind.QUANTITY;
    }

    /** The name without underscores: {@code last_seen}, {@code lastSeen} and {@code lastseen} mean the same. */
    static String plain(String name) {
        return name.replace("_", "");
    }

    /** The same field as a quantity with another name. */
    Meaning called(String other) {
        return new Meaning(Kind.QUANTITY, other, unit, inner, saysUnit);
    }

    boolean isId() {
        return kind == Kind.ID || kind == Kind.OTHER_ID || kind == Kind.SERIAL;
    }

    /** Whether the name is a known one, which shows that a line is a header. */
    boolean isKnown() {
        return kind != Kind.QUANTITY && kind != Kind.SERIAL && !name.equals("row") || unit != null;
    }
}
