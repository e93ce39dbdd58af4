package sensornet.imports.plan;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words of titles, in lower case and without accents, and what is known of single makers. They count last, after shape and unit. */
final class Vocabulary {
    /** These three are found inside a word too, as in {@code Lufttemperatur}. */
    static final Pattern TEMPERATURE = Pattern.compile("temperatu+r[ae]?|(?<!at)temp(?!l|o|est)|^tmp|teplota|lampotila"
            + "|\u0442\u0435\u043c\u043f\u0435\u0440\u0430\u0442\u0443\u0440\u0430|[\u6e29\u6eab]\u5ea6|\u6c17\u6e29");
    static final Pattern HUMIDITY = Pattern.compile("humid(?:ity|ite|ade)?(?!ex)|humedad|^humi?$|(?<=in|out|rel)hum$|^r[hf]$|^hygro\\w*"
            + "|feuchte|feuchtigkeit|vochtigheid|umid(?:ita|ade)|fuktighet|kosteus|wilgotnosc|vlhkost|paratartalom|^nem$"
            + "|[\u6e7f\u6fd5]\u5ea6"
            + "|\u0432\u043b\u0430\u0436\u043d\u043e\u0441\u0442\u044c");
    static final Pattern PRESSURE = Pattern.compile("pressure|pressione?|presion|pressao|^press?$|barom(?:et(?:er|ric))?|^baro?$|^bp$"
            + "|druck|druk|tryck|cisnienie|\u6c17\u5727|\u6c14\u538b|\u0434\u0430\u0432\u043b\u0435\u043d\u0438\u0435");
    /** A column with such a word is  computed or set. */
    static final Pattern NOT_MEASURED = Pattern.compile("dew.*|dp|dpt|dwp.*|td|tau(?:p.*)?|rosee|rocio|dauw.*|frost.*|.*chill|heat"
            + "|rugiada|orvalho|rosny|rosy|dag+punkt|dug+punkt|kastepiste|consigne|consigna|setting"
            + "|heatindex"
            + "|index|hi|high(?:est)?|lo|low(?:est)?|max.*|min(?:imum|imal.?|ima)?|tm(?:ax|in)|feels?.*|gefuhlt.?|apparent|app|humidex"
            + "|thw|thsw|wbgt|wet|wetbulb|set|setpoint|sp|soll.*|target|desired|alarm.*|limit|threshold|upper|lower"
            + "|std.*|sd|dev|deviation|delta|diff.*|offset|range|trend|tendency|change|flag|qc|quality|error"
            + "|colou?r|days|dd|mkt|vpd|vapou?r|deficit|sat(?:uration)?|forecast|raw|adc|status|count|accuracy|cal|calibration");
    /** The temperature of the logger itself counts only if there is no other. */
    static final Pattern OF_LOGGER = Pattern.compile("cpu|gpu|chip|soc|board|panel|batt?(?:ery)?|rtc");
    /** Such a humidity is not the relative one of the air. */
    static final Pattern OTHER_HUMIDITY = Pattern.compile("abs.*|specific|soil|boden|sol|suelo|leaf|blatt|ratio|g|kg");
    static final Pattern MEASURED = Pattern.compile("current|actual|measured|mesuree?|ist|aktuell.?|pv");
    /** A thermostat's bare "temperature" is its set point, if it has one of the room as well. */
    static final Pattern THERMOSTAT = Pattern.compile("hvac|heating|cooling|thermostat|valve");
    static final Pattern OF_ROOM = Pattern.compile("room|local|indoor|inside");
    /** Words that leave a title as plain as it is without them. */
    static final Pattern NEUTRAL = Pattern.compile("air|luft|lucht|aire|ambient|dry|bulb|drybulb|rel(?:ative?|ativa)?|pct|percent|value"
            + "|wert"
            + "|atmospheric|barometric|baro|reading|deg|degrees?|rh|rf|r|h|hg|de|del|smp|data|sensor");
    static final Pattern AVERAGE = Pattern.compile("avg|average|mean|mittel(?:wert)?");
    static final Pattern OUTDOOR = Pattern.compile("out|outdoor|outside|aussen|au\u00dfen|ext|exterieure?");
    /** A weather station has these beside the temperature that it is there for. */
    static final Pattern ASIDE = Pattern.compile("in|indoor|inside|innen|interieure?|soil|boden|water|extra|leaf");
    static final Pattern AT_STATION = Pattern.compile("abs(?:olute?)?|station|stn");
    static final Pattern WEATHER = Pattern.compile("wind.*|gust|rain.*|regen.*");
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
            + "|initials|signature|staff|(?:checked|recorded|logged|read)by|shift|wetter"
            + "|day|result|bemerkung|kommentar|zustand|level|mark)s?");
    static final Pattern STATUS_VALUE = Pattern.compile("(?i)ok|on|off|yes|no|true|false|open(?:ed)?|closed|high|low|normal|alarm|idle|good"
            + "|bad|error|logged|[NESW]{1,3}|[AP]M|-+|.");
    /** A time in such a column is not that of the measurement, if another column has one. */
    static final Pattern OTHER_TIME = Pattern.compile("received|upload(?:ed)?|inserted|server|updated|modified|start|stop|sunrise|sunset"
            + "|max|min|hi|high|low|tmx|tmn|gust|export(?:ed)?|calibrat.*|expir.*");
    static final Pattern ELAPSED = Pattern.compile("elapsed|uptime|millis|runtime|duration|offset");
    /** Cells that say that there is no value, and are not worth a remark. */
    static final Pattern NOTHING = Pattern.compile("(?i)-?nan|null|none|nil|n/?a|#n/a|unavailable|unknown|undefined|mm?|nc|[-.*?_ ]+");

    /** The codes of weather services and loggers, and the titles that they stand for. */
    private static final Map<String, String> MAKERS = Map.ofEntries(
            Map.entry("tt_tu", "temperature \u00b0C"), Map.entry("tt_10", "temperature \u00b0C"), Map.entry("tmk", "temperature \u00b0C"),
            Map.entry("rf_tu", "humidity"), Map.entry("rf_10", "humidity"), Map.entry("upm", "humidity"), // DWD
            Map.entry("pp_10", "pressure hPa"), Map.entry("p0", "pressure"),
            Map.entry("atmp", "temperature"), Map.entry("dewp", "dew point"), // NOAA's buoys
            Map.entry("relh", "humidity"), Map.entry("t2m", "temperature"), Map.entry("rh2m", "humidity"), // airports, NASA POWER
            Map.entry("airtc", "temperature \u00b0C"), Map.entry("airtf", "temperature \u00b0F"), Map.entry("ptemp", "panel"), // Campbell
            Map.entry("ptemp_c", "panel"), Map.entry("tc", "temperature \u00b0C"), Map.entry("tf", "temperature \u00b0F")); // Shelly
    /** The DWD's column of time, which is in UTC. */
    static final String TIME_IN_UTC = "MESS_DATUM";
    /** The column in which weewx has its system of units: 1 is that of the USA. */
    static final String UNIT_SYSTEM = "usUnits";
    /** Home Assistant's column of ids. */
    static final Pattern ENTITY = Pattern.compile("entityid");
    private static final Pattern ENTITY_QUANTITY = Pattern.compile("sensor\\.(?:\\w*?([^_]+)_)?(temperature|humidity)(?:_\\d+)?");
    private static final int LONGEST_ENTITY = 255;

    private Vocabulary() {
    }

    /** What an entity such as {@code sensor.fridge_temperature} measures; empty if its id does not say. */
    static String ofEntity(String id) {
        Matcher found = ENTITY_QUANTITY.matcher(id);
        if (id.length() > LONGEST_ENTITY || !found.matches()) {
            return "";
        }
        return found.group(1) == null || Measure.of(found.group(1) + ' ' + found.group(2), "").isMeasured() ? found.group(2) : "";
    }

    /** The title with a maker's code at its start replaced by words. */
    static String plain(String title) {
        String code = title.replaceFirst("(?i)(?:_avg)?(?:[ (\\[].*)?$", "");
        String words = MAKERS.get(code.toLowerCase(Locale.ROOT));
        return words == null ? title : words + ' ' + title.substring(code.length());
    }
}
