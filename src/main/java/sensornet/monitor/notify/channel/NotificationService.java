package sensornet.monitor.notify.channel;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services that {@code --notify} supports. Parsing, error messages, help and redaction all use this table, so a new service needs no
 * entry elsewhere. Each constant gives its help text, its URL prefixes, the secret parts of its URLs, and its parser.
 */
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
    /** Usage errors do not hide a webhook's address, because it looks like a sensor's or peer's URL, which they must show. */
    WEBHOOK("http[s]://... (a JSON webhook)", List.of("http://", "https://"), Secret.only(), (url, logins) -> List.of(webSender(url))),
    RUN("run:COMMAND (gets the same JSON)", List.of("run:"), Secret.only(), command(false)),
    TEXT("text:COMMAND (gets plain text, such as for an SMS)", List.of("text:"), Secret.only(), command(true));

    /** The URL suffix that selects plain JSON instead of a chat's format, for custom workflows. As a fragment, it is never sent. */
    private static final String WANTS_JSON = "#json";
    /** Finds service URLs in a text. It is a lookahead, so that it also finds a URL that follows another after a comma. */
    private static final Pattern URL_IN_TEXT = Pattern.compile("(?i)\\b(?=((" + anyPrefix() + ")\\S+))");

    private final String usage;
    private final List<String> prefixes;
    private final Secret secret;
    private final Reader reader;
    /** The service's native webhook URL format, or null if it has none. */
    private final WebUrl webUrl;

    private interface Reader {
        /** Returns one sender for each target in the URL. See {@link ChannelOption#parse(String, Map)} for {@code logins}. */
        List<Sender> read(String url, Map<List<?>, MailLogin> logins);
    }

    /** The format of the {@code https://} URL that a chat service issues. Users may give it instead of, say, {@code slack://}. */
    private record WebUrl(String pattern, Function<String, Sender> reader) {
    }

    /**
     * The parts of a URL that error messages must hide. A login's password is hidden in every URL, and needs no entry.
     *
     * @param address whether everything between {@code ://} and {@code ?} is secret
     * @param parameters the names of the query parameters whose values are secret
     */
    private record Secret(boolean address, List<String> parameters) {
        /** Marks the address and these parameters as secret. {@code to=} is included, because it lists targets just as the path does. */
        static Secret addressAnd(String... parameters) {
            return new Secret(true, Stream.concat(Stream.of("to"), Stream.of(parameters)).toList());
        }

        static Secret only(String... parameters) {
            return new Secret(false, List.of(parameters));
        }

        /** Returns the secrets in {@code rest}, which is a URL without its prefix. */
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

    /** Returns the chat service whose native webhook format matches the URL, if any. */
    private static Optional<NotificationService> chatOf(String url) {
        return all().filter(service -> service.webUrl != null && url.matches(service.webUrl.pattern)).findFirst();
    }

    private static Stream<NotificationService> all() {
        return Arrays.stream(values());
    }

    /** @param prefix a text that {@link #anyPrefix} has matched, in upper or lower case */
    static NotificationService of(String prefix) {
        return all().filter(service -> service.prefixes.contains(prefix.toLowerCase(Locale.ROOT))).findFirst().orElseThrow();
    }

    /** Returns the service's URL prefixes in lower case, such as {@code ntfy://}. */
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

    /** Lists all prefixes for an error message: "ntfy://, ntfys://, ... or text:". */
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

    /** Returns the secret parts of every service URL in the text, exactly as written. The URLs need not be valid. */
    public static Stream<String> secretsIn(String text) {
        return URL_IN_TEXT.matcher(text).results().flatMap(found -> {
            String url = found.group(1);
            String prefix = found.group(2);
            return chatOf(url).orElseGet(() -> of(prefix)).secret.in(url.substring(prefix.length()));
        });
    }
}
