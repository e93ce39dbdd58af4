package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the routes to a web server, direct or through a proxy, in the order in which to try them. One route comes from Java's own proxy
 * settings, and is direct if no proxy is set there. The environment variable {@code https_proxy} or {@code http_proxy} adds a second route,
 * unless {@code no_proxy} covers the server.
 *
 * <p>Java's route is in the list even when the variables name a proxy. The variables may have been set for other programs, and a broken
 * proxy must not stop an alarm message.
 */
final class ProxyRoutes {
    private static final Pattern PROXY = Pattern.compile("(?i:http://)?(?:([^:/]*)(?::(?!//)(.*))?@)?([^@/]+)/?");
    private static final Pattern NETWORK = Pattern.compile("((?:\\d{1,3}\\.){3}\\d{1,3})/([12]?\\d|3[0-2])");
    private static final int HTTP_PORT = 80;

    private ProxyRoutes() {
    }

    /** One route to the server. It is not a record, because the generated {@code toString} would reveal the proxy's login. */
    static final class Route {
        /** The proxy, or null if the environment variable is malformed. */
        final Proxy proxy;
        final String authorization;

        Route(Proxy proxy, String authorization) {
            this.proxy = proxy;
            this.authorization = authorization;
        }
    }

    static List<Route> to(URI uri, Map<String, String> environment) {
        ProxySelector selector = ProxySelector.getDefault();
        Route usual = new Route(selector == null || uri.getHost() == null ? Proxy.NO_PROXY : selector.select(uri).get(0), "");
        String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
        String proxy = variable(environment, scheme + "_proxy");
        ChannelUrl.Server server = ChannelUrl.Server.of(uri);
        if (proxy.isEmpty() || Arrays.stream(variable(environment, "no_proxy").split("[,\\s]+")).anyMatch(rule -> covers(rule, server))) {
            return List.of(usual);
        }
        // With HTTPS, a bad proxy fails before the message is sent, so it is safe to try first. With HTTP, its refusal looks like the
        // server's, so the proxy is tried last.
        return scheme.equals("https") ? List.of(parse(proxy), usual) : List.of(usual, parse(proxy));
    }

    private static String variable(Map<String, String> environment, String name) {
        return environment.getOrDefault(name, environment.getOrDefault(name.toUpperCase(Locale.ROOT), "")).strip();
    }

    private static Route parse(String text) {
        Matcher form = PROXY.matcher(text);
        try {
            require(form.matches(), "no proxy");
            ChannelUrl.Server server = ChannelUrl.Server.of(form.group(3));
            InetSocketAddress address = InetSocketAddress.createUnresolved(server.host(), server.port() < 0 ? HTTP_PORT : server.port());
            return new Route(new Proxy(Proxy.Type.HTTP, address), WebCall.basic(ChannelUrl.decode(Objects.toString(form.group(1), "")),
                    ChannelUrl.decode(Objects.toString(form.group(2), ""))));
        } catch (IllegalArgumentException e) {
            return new Route(null, "");
        }
    }

    /** @param rule one {@code no_proxy} entry: {@code *}, a domain or address with an optional port, or an IPv4 network */
    private static boolean covers(String rule, ChannelUrl.Server server) {
        Matcher network = NETWORK.matcher(rule);
        if (network.matches()) {
            return NETWORK.matcher(server.host() + "/32").matches()
                    && (bits(network.group(1)) ^ bits(server.host())) >> Integer.SIZE - Integer.parseInt(network.group(2)) == 0;
        }
        String suffix = "." + rule.toLowerCase(Locale.ROOT).replaceFirst("^\\*?\\.", "");
        return rule.equals("*") || (!rule.isEmpty() && Stream.of(server.host(), server.bareHost(), server.toString())
                .anyMatch(name -> ("." + name).endsWith(suffix)));
    }

    private static long bits(String address) {
        return Arrays.stream(address.split("\\.")).mapToLong(Long::parseLong).reduce(0, (high, low) -> high * 256 + low);
    }
}
