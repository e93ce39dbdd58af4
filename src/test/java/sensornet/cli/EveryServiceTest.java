package sensornet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sensornet.monitor.notify.NotifySettings;
import sensornet.monitor.notify.channel.ChannelOption;
import sensornet.monitor.notify.channel.NotificationService;

/**
 * What holds for every service: no usage error prints its secret, wherever its URL has got to by mistake; two receivers stay two; and the
 * manual lists it. Nothing is started or sent.
 */
class EveryServiceTest {
    private static final String SECRET = "horse";
    /** A secret that only lets the sender in. Any other is taken to choose the receiver. */
    private static final String LOGIN = "horsepass";

    /** What may follow each prefix of the service, with the secret in every place where a URL can have one. */
    private static List<String> examples(NotificationService service) {
        return switch (service) {
            case NTFY -> List.of("horse", "box/horse", "u:horsepass@box/t", "tk_horsepass@box/t", "box/t?token=horsepass",
                    "box:81?to=horse");
            case TELEGRAM -> List.of("1:horsepass/7", "1:key/@horse");
            case PUSHOVER -> List.of("horse@app", "user@horsepass");
            case MAIL -> List.of("u:horsepass@example.org", "horse:horse@example.org", "example.org?user=u&pass=horsepass",
                    "example.org?user=u&password=horsepass");
            case SLACK -> List.of("A/B/horse", "xoxb-horse/#lab", "?token=xoxb-horse", "A?to=B,horse");
            case DISCORD -> List.of("1/horse", "1?to=horse");
            case TEAMS -> List.of("h.example/flow/horse", "h.example/flow?sig=horse", "h.example?id=flow&Signature=horse");
            case WEBHOOK -> List.of("u:horsepass@h.example/in", "horsepass@h.example/in", "hooks.slack.com/services/A/B/horse",
                    "discord.com/api/webhooks/1/horse", "h.example/workflows/flow/triggers/manual/paths/invoke?sv=1.0&sig=horse#json");
            case RUN, TEXT -> List.of("siren --token horse");
        };
    }

    private static List<String> urls(NotificationService service) {
        return service.prefixes().stream().flatMap(prefix -> Stream.of(prefix, prefix.toUpperCase(Locale.ROOT)))
                .flatMap(prefix -> examples(service).stream().map(rest -> prefix + rest)).toList();
    }

    private static String error(List<String> args, Map<String, String> environment) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, UTF_8);
        assertEquals(2, new PeerCommand(config -> 0, out, out).execute(args, environment), args.toString());
        return said.toString(UTF_8);
    }

    @Test
    @Tag("long")
    void usageErrorsNeverPrintTheSecretOfANotificationUrl() {
        List<String> leaks = new ArrayList<>();
        for (NotificationService service : NotificationService.values()) {
            for (String url : urls(service)) {
                assertEquals(1, ChannelOption.parse(url).senders().size(), url);
                List<String> errors = List.of(error(List.of("--max-sensors", url), Map.of()), error(List.of("--notifi=" + url), Map.of()),
                        error(List.of("--keep-data", url), Map.of()), error(List.of("--notify", "7=" + url), Map.of()),
                        error(List.of(), Map.of("PEER_MAX_SENSORS", "anna=" + url)));
                if (errors.stream().anyMatch(error -> error.contains(SECRET))) {
                    leaks.add(url);
                }
            }
        }
        assertEquals(List.of(), leaks);
    }

    /** Of two URLs with the same {@code destination()}, a peer keeps one without a word, and the other receiver is never told. */
    @ParameterizedTest
    @EnumSource(NotificationService.class)
    void urlsThatDifferOnlyInTheRecipientAreSeparateDestinations(NotificationService service) {
        List<String> receivers = urls(service).stream().filter(url -> url.contains(SECRET) && !url.contains(LOGIN)).toList();
        assertFalse(receivers.isEmpty(), "no example chooses its receiver by " + SECRET);
        for (String url : receivers) {
            List<String> both = List.of(url, url.replace(SECRET, "zebra"));
            assertEquals(2, NotifySettings.parse(both, null, Duration.ofMinutes(1)).destinations().size(),
                    "destination() has to tell these apart: " + both);
        }
    }

    @ParameterizedTest
    @EnumSource(NotificationService.class)
    void notificationServiceHasARowInTheManualsTableOfChannels(NotificationService service) throws IOException {
        String channels = Files.readString(Path.of("docs", "reference/notifications.md")).split("\n## Channels\n")[1].split("\n#")[0];
        String row = "\n| `" + service.prefixes().get(0);
        assertTrue(channels.replace("[s]", "").contains(row), "the table of channels in docs/reference/notifications.md has no row" + row);
    }

    @Test
    void usageErrorStillNamesAnInvalidNonSecretUrlParameter() {
        for (String url : List.of("workflow://h/flow/horse?pa=1&after=soon", "https://discord.com/api/webhooks/1/horse?a&after=soon")) {
            String error = error(List.of("--notify", url), Map.of());
            assertTrue(error.contains("after= must be a duration"), error);
        }
    }
}
