package sensornet.monitor.export;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import sensornet.base.text.MomentText;
import sensornet.base.text.ZoneNames;
import sensornet.domain.quantity.TemperatureScale;

/**
 * The options of a command, or the identically named parameters of its HTTP route. The command parses them as well as the peer, so that it
 * can report usage errors without contacting a peer.
 *
 * @param values the values by option name, without the leading dashes; a flag's value is an empty string
 */
public record RequestOptions(Map<String, List<String>> values) {
    public static final String ZONE = "time-zone";

    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    public boolean has(String name) {
        return !all(name).isEmpty();
    }

    /** @throws RequestRefused if the option is given more than once */
    public String text(String name, String byDefault) throws RequestRefused {
        if (all(name).size() > 1) {
            throw new RequestRefused("--" + name + " is given " + all(name).size() + " times");
        }
        return has(name) ? all(name).get(0) : byDefault;
    }

    /** Returns the option's value, which must be one of {@code words}. The first word is the default. */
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

    /** Returns an exception that quotes the option's value and says why it is invalid. Use it only for options that were given. */
    public RequestRefused refuse(String name, String why) {
        return new RequestRefused("--" + name + " " + RequestRefused.shown(String.join(",", all(name))) + " " + why);
    }

    public ZoneId zone() throws RequestRefused {
        // URL decoding turns the plus of "+01:00" into a space.
        return ZoneNames.parse(text(ZONE, "local").replace(' ', '+'), ZoneId.systemDefault())
                .orElseThrow(() -> refuse(ZONE, "is not a valid time zone: use one such as Europe/Berlin, UTC or +01:00"));
    }

    /** Parses the option into milliseconds since 1970. A time without an offset is in {@link #zone}, and a date means the day's start. */
    public OptionalLong time(String name) throws RequestRefused {
        if (!has(name)) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(MomentText.parse(name, text(name, ""), zone(), Instant.now()).toEpochMilli());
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
