package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hc.core5.net.PercentCodec;
import sensornet.base.text.UserText;
import sensornet.monitor.alarm.notice.Notice;

/**
 * Splits the URL of a channel, {@code scheme://user:password@host:port/a/b?key=value}, into its parts and decodes their percent escapes.
 * The URLs follow those of the notification tool Apprise, so this class accepts more than {@link URI} does. The user name may contain an
 * {@code @}, and a service's access token may stand in the place of the host, as in {@code tgram://BOT_TOKEN/CHAT_ID}.
 *
 * <p>Error messages quote no value from the URL, because any part may be a secret in the wrong place.
 */
final class ChannelUrl {
    private static final String ESCAPES = "in a password, write / as %2F, ? as %3F, & as %26 and % as %25";
    private static final Pattern SERVER = Pattern.compile("(\\[[0-9A-Fa-f:.]{2,45}]|[A-Za-z0-9._-]{1,253})(?::(\\d{1,5}))?");
    /** Only escapes go to the library, which would garble unescaped letters, and miss an escape that follows a lone percent sign. */
    private static final Pattern ENCODED = Pattern.compile("(?:%\\p{XDigit}{2})++");
    /** Apprise parameters that only affect appearance or timing. They are ignored, so that a URL copied from Apprise still works. */
    private static final Set<String> IGNORED = Set.of("format", "overflow", "image", "emojis", "rto", "cto", "store", "avatar_url",
            "preview", "detect", "mdv", "content", "tz", "footer", "footer_logo", "timestamp", "blocks", "avatar", "fields", "wrap", "tts",
            "href", "flags", "retry", "wait", "optional", "redirect", "batch");
    /** Unsupported Apprise features. They are accepted if switched off, because Apprise includes them in its URLs even then. */
    private static final Set<String> ONLY_OFF = Set.of("pgp", "wkd", "e2ee", "inline");

    final String scheme;
    final String user;
    final String password;
    /** The host and optional port, decoded but not validated, since some services put a token here. */
    final String authority;
    private final List<String> path;
    private final Map<String, String> query = new LinkedHashMap<>();
    private final Set<String> known = new TreeSet<>();

    ChannelUrl(String url) {
        int colon = url.indexOf("://");
        scheme = url.substring(0, colon).toLowerCase(Locale.ROOT);
        String[] halves = url.substring(colon + 3).split("\\?", 2);
        String[] segments = halves[0].split("/", -1);
        int at = segments[0].lastIndexOf('@');
        String[] login = segments[0].substring(0, Math.max(0, at)).split(":", 2);
        user = decode(login[0]);
        password = login.length > 1 ? decode(login[1]) : "";
        authority = decode(segments[0].substring(at + 1));
        path = Arrays.stream(segments).skip(1).map(ChannelUrl::decode).toList();
        for (String pair : halves.length > 1 ? halves[1].split("&") : new String[0]) {
            String[] parts = pair.split("=", 2);
            String key = parts[0].toLowerCase(Locale.ROOT);
            if (!pair.isEmpty() && query.put(key, parts.length > 1 ? decode(parts[1]) : "") != null) {
                throw new IllegalArgumentException("a parameter is given twice: give it once, and separate several targets with commas");
            }
        }
    }

    /** Lets a service build its senders from the URL, and then rejects any unknown parameters. */
    static List<Sender> read(String url, Function<ChannelUrl, List<Sender>> service) {
        ChannelUrl parts = new ChannelUrl(url);
        List<Sender> senders = service.apply(parts);
        parts.refuseUnknownParameters();
        return senders;
    }

    /** A host with an optional port; the port is -1 if there is none. */
    record Server(String host, int port) {
        static Server of(String text) {
            Matcher server = SERVER.matcher(text);
            boolean valid = server.matches();
            int port = valid && server.group(2) != null ? Integer.parseInt(server.group(2)) : -1;
            if (!valid || port == 0 || port > 65_535) {
                throw new IllegalArgumentException("the server must be HOST or HOST:PORT, with a port from 1 to 65535; " + ESCAPES);
            }
            return new Server(server.group(1).toLowerCase(Locale.ROOT), port);
        }

        /** Returns the URI's server. The port defaults to 443 for https, and to 80 otherwise. */
        static Server of(URI uri) {
            Server server = of(uri.getRawAuthority());
            int usualPort = uri.getScheme().equalsIgnoreCase("https") ? 443 : 80;
            return server.port > 0 ? server : new Server(server.host, usualPort);
        }

        /** Returns the host, without the brackets if it is an IPv6 address. */
        String bareHost() {
            return host.replaceAll("[\\[\\]]", "");
        }

        @Override
        public String toString() {
            return port < 0 ? host : host + ":" + port;
        }
    }

    boolean hasPath() {
        return path.stream().anyMatch(segment -> !segment.isEmpty());
    }

    /** Returns the targets listed in the path segments and in {@code to=}. */
    List<String> targets() {
        List<String> targets = new ArrayList<>();
        path.forEach(segment -> targets.addAll(UserText.list(segment)));
        targets.addAll(UserText.list(parameter("to")));
        return targets;
    }

    /** Returns the first non-empty value among these parameters, or "". Also marks the names as known, so that they are not rejected. */
    String parameter(String... names) {
        known.addAll(List.of(names));
        return Arrays.stream(names).map(name -> query.getOrDefault(name, "")).filter(value -> !value.isEmpty()).findFirst().orElse("");
    }

    /** Returns the parameter's value in lower case, or "" if it is absent. Throws if the value is not one of the choices. */
    String choice(String name, String... choices) {
        String value = parameter(name).toLowerCase(Locale.ROOT);
        require(value.isEmpty() || List.of(choices).contains(value), name + "= must be one of " + String.join(", ", choices));
        return value;
    }

    /** Returns the value of a yes/no parameter, or false if it is absent. */
    boolean readFlag(String name) {
        return Set.of("yes", "true", "1").contains(choice(name, "yes", "no", "true", "false", "1", "0"));
    }

    /** Returns the API's base URL: {@code hosted}, unless {@code server=} names a relay or a self-hosted server. */
    String api(String hosted) {
        String given = parameter("server").replaceFirst("/$", "");
        require(given.isEmpty() || given.matches("https?://[^/@?#]+(/[A-Za-z0-9._/-]*)?"), "server= must have the form https://HOST:PORT");
        return given.isEmpty() ? hosted : web(given).toString();
    }

    /** Throws on an unknown parameter. If a misspelt {@code after=} were ignored, an escalation contact would be woken at once. */
    private void refuseUnknownParameters() {
        require(query.getOrDefault("verify", "yes").matches("(?i)yes|true|1"),
                "certificates are always checked: leave verify= out, and add the server's CA to Java's trust store");
        known.add("after");
        List<String> unknown = query.keySet().stream().filter(key -> !isAllowed(key)).toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("unknown parameter" + (isSafeToQuote(unknown) ? " " + unknown.get(0) + "=" : "") + ": "
                    + scheme + ":// accepts " + String.join(", ", known) + "; " + ESCAPES);
        }
    }

    private boolean isAllowed(String key) {
        if (known.contains(key) || IGNORED.contains(key) || key.equals("verify")) {
            return true;
        }
        return ONLY_OFF.contains(key) && query.get(key).matches("(?i)no|none|false|0");
    }

    /**
     * Returns whether an error may name the first unknown parameter. After an unescaped {@code ?} or {@code &}, the rest of a password
     * looks like a parameter, as {@code two} does in {@code user:one?two=three@host} and in {@code ?pass=one&two=three}.
     */
    private boolean isSafeToQuote(List<String> unknown) {
        String first = unknown.get(0);
        if (ONLY_OFF.contains(first) || first.equals("email")) {
            return true; // These are known Apprise parameter names.
        }
        boolean looksLikeParameter = first.matches("[a-z_-]{1,20}") && !query.get(first).isEmpty();
        boolean mayBeInLogin = unknown.stream().anyMatch(key -> (key + query.get(key)).contains("@"));
        boolean followsPassword = query.keySet().stream().takeWhile(key -> !key.equals(first)).anyMatch(key -> key.startsWith("pass"));
        return looksLikeParameter && !mayBeInLogin && !followsPassword;
    }

    /** Returns a short hash by which hosts can compare destinations. Six digits are too few to reveal the destination. */
    static String fingerprint(String destination) {
        return Notice.digest(destination).substring(0, 6);
    }

    /** Parses an http or https URL, which must have a valid server and no login. */
    static URI web(String url) {
        try {
            URI uri = new URI(new URI(url).toASCIIString());
            Server.of(uri.getRawAuthority() == null ? "" : uri.getRawAuthority());
            return uri;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is not a valid URL: write a space as %20; " + ESCAPES);
        }
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Decodes percent escapes. It keeps a plus sign, which email addresses may contain, and a percent sign that begins no escape. */
    static String decode(String text) {
        String decoded = ENCODED.matcher(text).replaceAll(escapes -> Matcher.quoteReplacement(PercentCodec.decode(escapes.group(), UTF_8)));
        require(decoded.chars().noneMatch(Character::isISOControl), "contains an escaped control character; " + ESCAPES);
        return decoded;
    }
}
