package sensornet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.notify.channel.ChannelOption;
import sensornet.notify.channel.NotificationService;

/** No usage error prints the secret of a channel, wherever its URL has got to by mistake. Nothing is started or sent. */
class ChannelSecretsTest {
    private static final String SECRET = "horse";

    /** What may follow each prefix of the service, with the secret in every place where a URL can have one. */
    private static List<String> examples(NotificationService service) {
        return switch (service) {
            case NTFY -> List.of("horse", "box/horse", "u:horse@box/t", "tk_horse@box/t", "box/t?token=horse", "box:81?to=horse");
            case TELEGRAM -> List.of("1:horse/7");
            case PUSHOVER -> List.of("horse@app", "user@horse");
            case MAIL -> List.of("u:horse@example.org", "example.org?user=u&pass=horse", "example.org?user=u&password=horse");
            case SLACK -> List.of("A/B/horse", "xoxb-horse/#lab", "?token=xoxb-horse", "A?to=B,horse");
            case DISCORD -> List.of("1/horse", "1?to=horse");
            case TEAMS -> List.of("h.example/flow/horse", "h.example/flow?sig=horse", "h.example?id=flow&Signature=horse");
            case WEBHOOK -> List.of("u:horse@h.example/in", "horse@h.example/in", "hooks.slack.com/services/A/B/horse",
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
    void noAcceptedSchemeCanPrintItsSecret() {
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

    @Test
    void anErrorStillNamesAParameterThatIsNoSecret() {
        for (String url : List.of("workflow://h/flow/horse?pa=1&after=soon", "https://discord.com/api/webhooks/1/horse?a&after=soon")) {
            String error = error(List.of("--notify", url), Map.of());
            assertTrue(error.contains("after= must be a duration"), error);
        }
    }
}
