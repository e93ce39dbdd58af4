package sensornet.sensor.imports.plan;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.domain.quantity.TitleMeaning;
import sensornet.domain.quantity.TitleWords;
import sensornet.sensor.source.Quantity;

/** Keywords that indicate a column's role in a table. They count for less than the form of its cells and its unit. */
final class Vocabulary {
    /** Identifies a thermostat's table. There, a bare "temperature" is the set point if a room temperature changes more often. */
    static final Pattern THERMOSTAT = Pattern.compile("hvac|heating|cooling|thermostat|valve");
    static final Pattern OF_ROOM = Pattern.compile("room|local|indoor|inside");
    static final Pattern AVERAGE = Pattern.compile("avg|average|mean|mittel(?:wert)?");
    static final Pattern OUTDOOR = Pattern.compile("out|outdoor|outside|aussen|au\u00dfen|ext|exterieure?");
    /** Marks a weather station's auxiliary measurements, as opposed to its main, outdoor ones. */
    static final Pattern AUXILIARY = Pattern.compile("in|indoor|inside|innen|interieure?|soil|boden|water|extra|leaf");
    /** Familiar qualifiers, such as a place or depth. A lower-ranked temperature with only these usually causes no question. */
    static final Pattern SECONDARY = Pattern.compile(OUTDOOR + "|" + OF_ROOM + "|" + AVERAGE + "|" + TitleWords.MEASURED + "|" + AUXILIARY
            + "|int(?:ernal)?|device|logger|ground|\\d+|[a-z]|[cm]m|ft");
    /** Power supply words. They show that a title without a unit, such as "Temp sensor battery", is not a temperature. */
    static final Pattern POWER_SUPPLY = Pattern.compile("batt?(?:ery|erie|eria)?|volt(?:age|s)?|power");
    static final Pattern AT_STATION = Pattern.compile("abs(?:olute?)?|station|stn");
    static final Pattern WEATHER = Pattern.compile("wind.*|wspd|gust|rain.*|regen.*");
    /** Generic titles of a value column, as used in tables that name the quantity in another column. */
    static final Pattern ANY_VALUE = Pattern.compile("value|val|state|reading|mean|wert|messwert|valeur|valor|data|result|measurement");
    static final Pattern QUANTITY_LABEL = Pattern.compile("field|(?:parameter|variable|quantity|property)(?:name)?|param|measurand"
            + "|(?:sensor|measurement|value|reading|data)type|deviceclass|messgro(?:ss|\u00df)e");
    static final Pattern UNIT = Pattern.compile("units?|uom|einheit|unite|scale");
    static final Pattern ROW_NUMBER = Pattern.compile("|no|nr|n|num|number|index|idx|id|(?:row|record|rec|entry|sample|reading|line"
            + "|scan|log)"
            + "(?:id|no|nr|num|number)?|seq(?:uence)?|sn|lfdnr|table|unnamed0|counter|\u5e8f\u53f7");
    /** Titles that mark a sensor id column even if no value in the column repeats. */
    static final Pattern SURE_ID = Pattern.compile("(?:sensor|entity|statistic|device|dev|logger|stations?|node)(?:id|name|eui)|series"
            + "|mac(?:address)?");
    static final Pattern ID = Pattern.compile("sensor|device|logger|station|node|entity|name|friendlyname|metric|feed(?:id|key|name)?|topic"
            + "|serial(?:number|no)?|seriennummer|eui|imei|address|rom|host(?:name)?|room|location|site|place|zone|gerat|raum|standort|ort"
            + "|messstelle|fuhler|capteur|wbanno|stn|site(?:no|id)|source|tag");
    /** Titles such as "Logger no.", whose numbers may be as short as a channel's. */
    static final Pattern DEVICE_NUMBER = Pattern.compile("(?:logger|device|sensor|gerate?)(?:no|nr|number|nummer)");
    /** Titles of a serial number that are short, ambiguous or foreign. */
    static final Pattern SERIAL = Pattern.compile("(?:logger|device|sensor|probe|unit)?"
            + "(?:sn[or]?|ser(?:ial|ien?)?(?:no|nr|num|number|nummer)?)(?:logger|device)?"
            + "|(?:no?|numero)(?:de|di)?serie|\u5e8f\u5217\u53f7|" + DEVICE_NUMBER);
    static final Pattern NEVER_MEASURED = Pattern.compile("id|serial|seriennummer|imei|eui");
    /** Titles of columns that often hold only part of a sensor id. They count only if their values vary and repeat. */
    static final Pattern PART_OF_ID = Pattern.compile("model|id|channel|ch|kanal|probe");
    static final Pattern STATUS = Pattern.compile(".*(?:status|state|mode|action|alarm|alert|event|flag|comment|remark|note|quality"
            + "|type|dir"
            + "|direction|conditions?|weather|summary|icon|description|message|door|batt(?:ery)?|trend|version|firmware|user|operator"
            + "|initials|signature|staff|(?:checked|recorded|logged|read)by|shift|wetter|sky|phase|stage|step|cycle|activity|season"
            + "|day|result|bemerkung|kommentar|zustand|level|mark)s?");
    static final Pattern STATUS_VALUE = Pattern.compile("(?i)ok|on|off|yes|no|true|false|open(?:ed)?|closed|high|low|normal|alarm|idle|good"
            + "|an|aus|ein|auf|zu|bad|error|logged|[NESW]{1,3}|[AP]M|-+|.");
    /** Marks a time that is probably not the time of measurement, so other time columns are preferred. */
    static final Pattern OTHER_TIME = Pattern.compile("received|upload(?:ed)?|inserted|server|updated|modified|start|stop|sunrise|sunset"
            + "|max|min|hi|high|low|tmx|tmn|gust|export(?:ed)?|calibrat.*|expir.*");
    static final Pattern ELAPSED = Pattern.compile("elapsed|uptime|millis|runtime|duration|offset");
    static final Pattern OF_ZONES = Pattern.compile("timezone|tz|(?:utc|gmt|tz|timezone)offset.*");
    /** Plausible titles for a column already known to hold times, including empty and short ones such as "ts". */
    static final Pattern WHEN = Pattern.compile(".{0,3}|(?:logged|sampled|taken|received)(?:at|on)?|when|stamp|clock|moment");
    /** Typical values of a setting. In a supposed header, they suggest that the line lists settings instead of titles. */
    static final Pattern SETTING_VALUE = Pattern.compile("auto(?:matic)?|manual|default|none|on|off|yes|true|false|(?:en|dis)abled");
    /** Placeholders for a missing value. Such cells do not count as text. */
    static final Pattern NO_VALUE = Pattern.compile("(?i)-?nan|null|none|nil|n/?a|#n/a|unavailable|unknown|undefined|mm?|nc|[-.*?_ ]+");

    /** The title of the time column in files from the German weather service (DWD), whose times are in UTC. */
    static final String TIME_IN_UTC = "MESS_DATUM";
    /** The column in which weewx stores its unit system, where 1 means US units. */
    static final String UNIT_SYSTEM = "usUnits";
    /** Home Assistant's column of ids. */
    static final Pattern ENTITY = Pattern.compile("entityid");
    /** Matches a Home Assistant entity id. The groups capture the name, its last two words, and its last word. */
    private static final Pattern ENTITY_NAME = Pattern.compile("sensor\\.((?:\\w*?_)??((?:[^_]+_)?((?!\\d+$)[^_]+)))(?:_\\d+)?");
    private static final int MAX_ENTITY_LENGTH = 255;

    private Vocabulary() {
    }

    /** Returns what an entity such as {@code sensor.fridge_temperature} measures, or an empty string if its id does not say. */
    static String ofEntity(String id) {
        Matcher found = ENTITY_NAME.matcher(id.length() > MAX_ENTITY_LENGTH ? "" : id);
        if (!found.matches()) {
            return "";
        }
        // Try the last word first, because the id starts with an arbitrary device name: sensor.max_room_thermometer_humidity.
        boolean isAtEnd = TitleMeaning.of(found.group(3), "").isUnderstood();
        TitleMeaning title = TitleMeaning.of(found.group(isAtEnd ? 3 : 1), "");
        boolean isMain = isAtEnd ? TitleMeaning.of(found.group(2), "").isMeasured() : title.isUnderstood();
        return isMain && title.isNamed() ? (Quantity.measuring(title.quantity()).word + ' ' + title.unit()).strip() : "";
    }
}
