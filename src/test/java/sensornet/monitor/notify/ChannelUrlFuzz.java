package sensornet.monitor.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import sensornet.monitor.notify.channel.ChannelOption;

/**
 * Fuzz target: a value of {@code --notify} or {@code --ping}, or a person's name or delay. It is taken, or refused with one line. Nothing
 * is ever sent.
 */
public final class ChannelUrlFuzz {
    static final String SECRET = "zq7secret";

    private ChannelUrlFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, UTF_8);
        assertOneLine(ChannelOption.redact(text));
        NotifySettings.split(text);
        assertParsedOrRefusedInOneLine(List.of(text), null);
        assertParsedOrRefusedInOneLine(List.of(), text);
        assertAcceptedOrRefusedInOneLine(() -> assertOneLine(PersonText.name(text)));
        assertAcceptedOrRefusedInOneLine(() -> PersonText.delay(text).toMillis());
    }

    private static void assertAcceptedOrRefusedInOneLine(Runnable reader) {
        try {
            reader.run();
        } catch (IllegalArgumentException e) {
            assertOneLine(e.getMessage());
        }
    }

    private static void assertParsedOrRefusedInOneLine(List<String> notify, String ping) {
        try {
            NotifySettings settings = NotifySettings.parse(notify, ping, Duration.ofMinutes(1));
            if (settings.specs().isEmpty() || !settings.specs().stream().allMatch(spec -> spec.id().matches("\\S{1,80}"))) {
                throw new AssertionError("taken as " + settings.specs());
            }
        } catch (IllegalArgumentException e) {
            if (e.getClass() != IllegalArgumentException.class || e.getMessage().contains(SECRET)) {
                throw new AssertionError("no message of ours", e);
            }
            assertOneLine(e.getMessage());
        }
    }

    private static void assertOneLine(String text) {
        if (text.isBlank() || text.length() > 400 || text.chars().anyMatch(Character::isISOControl)) {
            throw new AssertionError("not one line: " + text);
        }
    }

    /** Each holds {@link #SECRET}. */
    static List<String> examples() {
        return Stream.of("ntfy://$", "anna=ntfys://u:$@h.example:8443/$/b?priority=max&after=30m", "ntfy://tk_$@[::1]/t?tags=a,b",
                "tgram://123:$/-100:7/@lab?silent=yes", "pover://$@$/phone/#$?priority=2&retry=60&server=http://127.0.0.1:1",
                "mailtos://a%40b.example:$@b.example:465/c@d.example?from=Lab%20<e@f.example>&smtp=g.example",
                "mailto://h.example?user=u&pass=$&to=a@b.example,c@d.example", "https://u:$@h.example/$?key=$&after=1h",
                "slack://b@T1/B2/$/#lab:1.2", "discord://1/$?thread=5", "workflows://h:443/a/$?pa=yes", "ntfy://$?reply=yes&dark=45m",
                "text:sms $", "bell=run:ring --key $?after=5m").map(url -> url.replace("$", SECRET)).toList();
    }

    public static List<byte[]> seeds() {
        return examples().stream().map(url -> url.getBytes(UTF_8)).toList();
    }
}
