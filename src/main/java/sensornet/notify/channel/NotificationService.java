package sensornet.notify.channel;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.Internal;

/**
 * The table of all that {@code --notify} takes. The parser, its error, the help and the hiding of secrets read it, so a service is added
 * here and in no other list. Each row has the words for the help, the prefixes of its URLs, what is secret in them, and their reader.
 */
@Internal
public enum NotificationService {
    NTFY("ntfy[s]://[HOST/]TOPIC", List.of("ntfy://", "ntfys://"), Secret.addressAnd("token"), byParts(NtfySender::of)),
    TELEGRAM("tgram://BOT_TOKEN/CHAT_ID (Telegram)", List.of("tgram://"), Secret.addressAnd(), byParts(TelegramSender::of)),
    PUSHOVER("pover://USER_KEY@APP_TOKEN (Pushover)", List.of("pover://"), Secret.addressAnd(), byParts(PushoverSender::of)),
    MAIL("mailto[s]://USER:PASSWORD@DOMAIN?to=ADDRESS", List.of("mailto://", "mailtos://"), Secret.only("pass", "password"),
            (url, logins) -> ChannelUrl.read(url, parts -> MailSender.of(parts, logins))),
    SLACK("slack://...", List.of("slack://"), Secret.addressAnd("token"), byParts(SlackSender::of),
            new WebUrl(SlackSender.WEB_URL, url -> new SlackSender(url, "", "", ""))),
    DISCORD("discord://...", List.of("discord://"), Secret.addressAnd(), byParts(DiscordSender::of),
            new WebUrl(DiscordSender.WEB_URL, url -> new DiscordSender(url, ""))),
    TEAMS("workflows://... (Teams)", List.of("workflows://", "workflow://"), Secret.addressAnd("id", "workflow", "sig", "signature"),
            byParts(TeamsSender::of), new WebUrl(TeamsSender.WEB_URL, TeamsSender::new)),
    /** Its address is not hidden, since it looks like that of a sensor or of a peer, which an error has to name. */
    WEBHOOK("http[s]://... (a JSON webhook)", List.of("http://", "https://"), Secret.only(), (url, logins) -> List.of(webSender(url))),
    RUN("run:COMMAND (gets the same JSON)", List.of("run:"), Secret.only(), command(false)),
    TEXT("text:COMMAND (gets plain text, such as for an SMS)", List.of("text:"), Secret.only(), command(true));

    /** A fragment is never sent, so it can say that a flow of one's own wants the JSON, and not the message of a chat. */
    private static final String WANTS_JSON = "#json";
    /** It only looks ahead, so that it also finds a URL that follows another after a comma. */
    private static final Pattern URL_IN_TEXT = Pattern.compile("(?i)\\b(?=((" + anyPrefix() + ")\\S+))");

    private final String usage;
    private final List<String> prefixes;
    private final Secret secret;
    private final Reader reader;
    /** Null if the service hands out no URL of its own. */
    private final WebUrl webUrl;

    private interface Reader {
        /** Gives one sender for each target. See {@link ChannelOption#parse(String, Map)} for the logins. */
        List<Sender> read(String url, Map<List<?>, MailLogin> logins);
    }

    /** The {@code https://} URL that a chat hands out, which may be given in place of the one with the chat's prefix. */
    private record WebUrl(String pattern, Function<String, Sender> reader) {
    }

    /**
     * What an error must not quote of a URL. The password of a login is hidden in every URL, and needs no entry.
     *
     * @param address whether all between {@code ://} and {@code ?} is secret
     * @param parameters the names of those whose values are secret
     */
    private record Secret(boolean address, List<String> parameters) {
        /** {@code to=} continues the path, and so is as secret as the address. */
        static Secret addressAnd(String... parameters) {
            return new Secret(true, Stream.concat(Stream.of("to"), Stream.of(parameters)).toList());
        }

        static Secret only(String... parameters) {
            return new Secret(false, List.of(parameters));
        }

        /** @param rest a URL without its prefix */
        Stream<String> in(String rest) {
            Stream<String> values = parameters.stream().map(name -> Pattern.compile("(?i)[?&]" + name + "=([^&]+)"))
                    .flatMap(parameter -> parameter.matcher(rest).results()).map(found -> found.group(1));
            return address ? Stream.concat(Stream.of(rest.replaceFirst("\\?.*", "")), values) : values;
        }
    }

    NotificationService(String usage, List<String> prefixes, Secret secret, Reader reader) {
        this(usage, prefixes, secret, reader, null);
    }

    NotificationService(String usage, List<String> prefixes, Secret secret, Reader reader, WebUrl webUrl) {
        this.usage = usage;
        this.prefixes = prefixes;
        this.secret = secret;
        this.reader = reader;
        this.webUrl = webUrl;
    }

    private static Reader byParts(Function<ChannelUrl, List<Sender>> senders) {
        return (url, logins) -> ChannelUrl.read(url, senders);
    }

    private static Reader command(boolean isText) {
        return (url, logins) -> List.of(new CommandSender(url.substring(url.indexOf(':') + 1), isText));
    }

    private static Sender webSender(String url) {
        if (url.endsWith(WANTS_JSON)) {
            return WebhookSender.webhook(url.substring(0, url.length() - WANTS_JSON.length()));
        }
        return chatOf(url).map(chat -> chat.webUrl.reader.apply(url)).orElseGet(() -> WebhookSender.webhook(url));
    }

    /** The service that hands out such a URL. */
    private static Optional<NotificationService> chatOf(String url) {
        return all().filter(service -> service.webUrl != null && url.matches(service.webUrl.pattern)).findFirst();
    }

    private static Stream<NotificationService> all() {
        return Arrays.stream(values());
    }

    /** @param prefix a text that {@link #anyPrefix} has matched, in any case */
    static NotificationService of(String prefix) {
        return all().filter(service -> service.prefixes.contains(prefix.toLowerCase(Locale.ROOT))).findFirst().orElseThrow();
    }

    /** How its URLs begin, in lower case. */
    public List<String> prefixes() {
        return prefixes;
    }

    boolean isCommand() {
        return !prefixes.get(0).endsWith("://");
    }

    List<Sender> senders(String url, Map<List<?>, MailLogin> logins) {
        return reader.read(url, logins);
    }

    /** A regular expression for the prefix of any service. */
    static String anyPrefix() {
        return anyPrefixOf(all());
    }

    /** A regular expression for the prefix of a channel that runs a command. */
    public static String anyCommandPrefix() {
        return anyPrefixOf(all().filter(NotificationService::isCommand));
    }

    private static String anyPrefixOf(Stream<NotificationService> services) {
        return services.flatMap(service -> service.prefixes.stream()).map(Pattern::quote).collect(Collectors.joining("|", "(?:", ")"));
    }

    /** For an error: "ntfy://, ntfys://, ... or text:". */
    static String listOfPrefixes() {
        return oneOf(all().flatMap(service -> service.prefixes.stream()).toList());
    }

    /** Returns the form of each service's URL for the help, one per line. */
    public static String listOfUsages() {
        return all().map(service -> service.usage).collect(Collectors.joining("\n"));
    }

    private static String oneOf(List<String> choices) {
        int last = choices.size() - 1;
        return String.join(", ", choices.subList(0, last)) + " or " + choices.get(last);
    }

    /** The secrets of each URL of a service in the text, as they are written there. The URLs need not be valid. */
    public static Stream<String> secretsIn(String text) {
        return URL_IN_TEXT.matcher(text).results().flatMap(found -> {
            String url = found.group(1);
            String prefix = found.group(2);
            return chatOf(url).orElseGet(() -> of(prefix)).secret.in(url.substring(prefix.length()));
        });
    }
}
