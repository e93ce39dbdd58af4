package sensornet.export.table;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import sensornet.base.text.ZoneNames;
import sensornet.internal.quantity.TemperatureScale;
import sensornet.query.Moments;

/**
 * The options of a command, or the parameters of its route, which have the same names. Both sides parse them: the command so that bad
 * usage needs no peer.
 *
 * @param values by name without dashes; a flag has an empty text
 */
public record RequestOptions(Map<String, List<String>> values) {
    public static final String ZONE = "time-zone";

    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    public boolean has(String name) {
        return !all(name).isEmpty();
    }

    /** @throws RequestRefused it is given twice */
    public String text(String name, String byDefault) throws RequestRefused {
        if (all(name).size() > 1) {
            throw new RequestRefused("--" + name + " is given " + all(name).size() + " times");
        }
        return has(name) ? all(name).get(0) : byDefault;
    }

    /** One of the words; the first is the default. */
    public String choice(String name, String... words) throws RequestRefused {
        String text = text(name, words[0]);
        if (!List.of(words).contains(text)) {
            throw refuse(name, "must be one of " + String.join(", ", words));
        }
        return text;
    }

    public boolean flag(String name) throws RequestRefused {
        String text = text(name, "false");
        return text.isEmpty() || text.equals("1") || (!text.equals("0") && choice(name, "false", "true").equals("true"));
    }

    /** For an option that is given. */
    public RequestRefused refuse(String name, String why) {
        return new RequestRefused("--" + name + " " + RequestRefused.shown(String.join(",", all(name))) + " " + why);
    }

    public ZoneId zone() throws RequestRefused {
        return ZoneNames.parse(text(ZONE, "local").replace(' ', '+'), ZoneId.systemDefault()) // a plus in a query means a space
                .orElseThrow(() -> refuse(ZONE, "is not a valid time zone: use one such as Europe/Berlin, UTC or +01:00"));
    }

    /** In milliseconds since 1970. A time without an offset is in {@link #zone}, and a day means its beginning. */
    public OptionalLong time(String name) throws RequestRefused {
        if (!has(name)) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Moments.parse(name, text(name, ""), zone()).toEpochMilli());
        } catch (IllegalArgumentException e) {
            throw refuse(name, "is not a valid time: write it as 2026-03-01, 2026-03-01T09:30 or 2026-03-01T09:30:00Z");
        }
    }

    /** Whether {@code --unit} asks for °F; empty without that option. */
    public Optional<Boolean> fahrenheit() throws RequestRefused {
        return !has("unit") ? Optional.empty() : Optional.of(
                TemperatureScale.parse(text("unit", "")).orElseThrow(() -> refuse("unit", "must be C or F")) == TemperatureScale.F);
    }
}
