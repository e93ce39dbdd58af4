package sensornet.imports.plan;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.internal.quantity.TitleMeaning;
import sensornet.internal.quantity.TitleWords;
import sensornet.sensor.source.Quantity;

/** The words that tell the role of a column in a table. They count last, after shape and unit. */
final class Vocabulary {
    static final Pattern TEMPERATURE = TitleWords.TEMPERATURE;
    static final Pattern HUMIDITY = TitleWords.HUMIDITY;
    static final Pattern OF_LOGGER = TitleWords.OF_LOGGER;
    static final Pattern MEASURED = TitleWords.MEASURED;
    /** A thermostat's bare "temperature" is its set point, if it has one of the room as well. */
    static final Pattern THERMOSTAT = Pattern.compile("hvac|heating|cooling|thermostat|valve");
    static final Pattern OF_ROOM = Pattern.compile("room|local|indoor|inside");
    static final Pattern AVERAGE = Pattern.compile("avg|average|mean|mittel(?:wert)?");
    static final Pattern OUTDOOR = Pattern.compile("out|outdoor|outside|aussen|au\u00dfen|ext|exterieure?");
    /** A weather station has these beside the temperature that it is there for. */
    static final Pattern ASIDE = Pattern.compile("in|indoor|inside|innen|interieure?|soil|boden|water|extra|leaf");
    /** A plain "Temperature" is chosen before one with such a word: of the surroundings, of the logger, or with a number or depth. */
    static final Pattern SECONDARY = Pattern.compile(OUTDOOR + "|" + OF_ROOM + "|" + AVERAGE + "|" + MEASURED + "|" + ASIDE
            + "|int(?:ernal)?|device|logger|ground|\\d+|[a-z]|[cm]m|ft");
    /** Behind a word for temperature and without its unit, these say what the value is instead: "Temp sensor battery". */
    static final Pattern OF_SUPPLY = Pattern.compile("batt?(?:ery|erie|eria)?|volt(?:age|s)?|power");
    static final Pattern AT_STATION = Pattern.compile("abs(?:olute?)?|station|stn");
    static final Pattern WEATHER = Pattern.compile("wind.*|wspd|gust|rain.*|regen.*");
    /** The column of values in a table that says in another column what they are. */
    static final Pattern ANY_VALUE = Pattern.compile("value|val|state|reading|mean|wert|messwert|valeur|valor|data|result|measurement");
    static final Pattern QUANTITY_LABEL = Pattern.compile("field|(?:parameter|variable|quantity|property)(?:name)?|param|measurand"
            + "|(?:sensor|measurement|value|reading|data)type|deviceclass|messgro(?:ss|\u00df)e");
    static final Pattern UNIT = Pattern.compile("units?|uom|einheit|unite|scale");
    static final Pattern ROW_NUMBER = Pattern.compile("|no|nr|n|num|number|index|idx|id|(?:row|record|rec|entry|sample|reading|line"
            + "|scan|log)"
            + "(?:id|no|nr|num|number)?|seq(?:uence)?|sn|lfdnr|table|unnamed0|counter|\u5e8f\u53f7");
    /** Titles that name a sensor even if each value comes once. */
    static final Pattern SURE_ID = Pattern.compile("(?:sensor|entity|statistic|device|dev|logger|stations?|node)(?:id|name|eui)|series"
            + "|mac(?:address)?");
    static final Pattern ID = Pattern.compile("sensor|device|logger|station|node|entity|name|friendlyname|metric|feed(?:id|key|name)?|topic"
            + "|serial(?:number|no)?|seriennummer|eui|imei|address|rom|host(?:name)?|room|location|site|place|zone|gerat|raum|standort|ort"
            + "|messstelle|fuhler|capteur|wbanno|stn|site(?:no|id)|source|tag");
    static final Pattern NEVER_MEASURED = Pattern.compile("id|serial|seriennummer|imei|eui");
    /** These tell sensors apart only beside others, or if they vary. */
    static final Pattern PART_OF_ID = Pattern.compile("model|id|channel|ch|kanal|probe");
    static final Pattern STATUS = Pattern.compile(".*(?:status|state|mode|action|alarm|alert|event|flag|comment|remark|note|quality"
            + "|type|dir"
            + "|direction|conditions?|weather|summary|icon|description|message|door|batt(?:ery)?|trend|version|firmware|user|operator"
            + "|initials|signature|staff|(?:checked|recorded|logged|read)by|shift|wetter|sky|phase|stage|step|cycle|activity|season"
            + "|day|result|bemerkung|kommentar|zustand|level|mark)s?");
    static final Pattern STATUS_VALUE = Pattern.compile("(?i)ok|on|off|yes|no|true|false|open(?:ed)?|closed|high|low|normal|alarm|idle|good"
            + "|an|aus|ein|auf|zu|bad|error|logged|[NESW]{1,3}|[AP]M|-+|.");
    /** A time in such a column is not that of the measurement, if another column has one. */
    static final Pattern OTHER_TIME = Pattern.compile("received|upload(?:ed)?|inserted|server|updated|modified|start|stop|sunrise|sunset"
            + "|max|min|hi|high|low|tmx|tmn|gust|export(?:ed)?|calibrat.*|expir.*");
    static final Pattern ELAPSED = Pattern.compile("elapsed|uptime|millis|runtime|duration|offset");
    static final Pattern OF_ZONES = Pattern.compile("timezone|tz|(?:utc|gmt|tz|timezone)offset.*");
    /** Above a column of times these are its title, like any that is empty or as short as "ts". Elsewhere they say nothing. */
    static final Pattern WHEN = Pattern.compile(".{0,3}|(?:logged|sampled|taken|received)(?:at|on)?|when|stamp|clock|moment");
    /** What a setting is set to. */
    static final Pattern CHOICE = Pattern.compile("auto(?:matic)?|manual|default|none|on|off|yes|true|false|(?:en|dis)abled");
    /** Cells that say that there is no value, and are not worth a remark. */
    static final Pattern NOTHING = Pattern.compile("(?i)-?nan|null|none|nil|n/?a|#n/a|unavailable|unknown|undefined|mm?|nc|[-.*?_ ]+");

    /** The DWD's column of time, which is in UTC. */
    static final String TIME_IN_UTC = "MESS_DATUM";
    /** The column in which weewx has its system of units: 1 is that of the USA. */
    static final String UNIT_SYSTEM = "usUnits";
    /** Home Assistant's column of ids. */
    static final Pattern ENTITY = Pattern.compile("entityid");
    /** The name, its last two words, and its last one. */
    private static final Pattern ENTITY_NAME = Pattern.compile("sensor\\.((?:\\w*?_)??((?:[^_]+_)?((?!\\d+$)[^_]+)))(?:_\\d+)?");
    private static final int LONGEST_ENTITY = 255;

    private Vocabulary() {
    }

    /** What an entity such as {@code sensor.fridge_temperature} measures; empty if its id does not say. */
    static String ofEntity(String id) {
        Matcher found = ENTITY_NAME.matcher(id.length() > LONGEST_ENTITY ? "" : id);
        if (!found.matches()) {
            return "";
        }
        // The device's name stands in front, and may be anything: sensor.max_room_thermometer_humidity.
        boolean isAtEnd = TitleMeaning.of(found.group(3), "").isUnderstood();
        TitleMeaning title = TitleMeaning.of(found.group(isAtEnd ? 3 : 1), "");
        boolean isMain = isAtEnd ? TitleMeaning.of(found.group(2), "").isMeasured() : title.isUnderstood();
        return isMain && title.isNamed() ? (Quantity.measuring(title.quantity()).word + ' ' + title.unit()).strip() : "";
    }
}
