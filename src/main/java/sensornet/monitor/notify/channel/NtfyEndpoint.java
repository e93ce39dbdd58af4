package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.replication.net.Interfaces;

/** An ntfy topic's URL and login. Also interprets the server's replies. The topic's name is secret, since it grants read access. */
final class NtfyEndpoint {
    static final String HOSTED = "ntfy.sh";
    private static final int MAX_NAME = 64;
    private static final List<String> USUAL_HTTP_PORTS = List.of(":80", ":2586", ":8080");
    /**
     * The minimum pause after HTTP 429. ntfy asks for 5 seconds at most, but every 429 counts towards a ban, and that count drops by only
     * one every 6 seconds.
     */
    private static final long RATE_LIMIT_MS = 10_000;
    private static final Double DAILY_QUOTA = 42_908.0;
    /** The minimum pause once the daily quota is used up. It resets only the next day, and ntfy.sh bans clients that keep trying. */
    private static final long QUOTA_MS = 1_800_000;

    final URI uri;
    private final String topic;
    private final String secret;
    private final String authorization;

    NtfyEndpoint(ChannelUrl url, String base, String topic) {
        require(topic.matches("[A-Za-z0-9_-]{1,64}"),
                "a topic must be 1-64 characters from A-Z a-z 0-9 _ -: write ntfy://TOPIC, or ntfy://HOST/TOPIC");
        this.topic = topic;
        uri = ChannelUrl.web(base + "/" + topic);
        String auth = url.choice("auth", "basic", "token");
        String token = url.parameter("token");
        boolean looksLikeToken = url.password.isEmpty() && url.user.startsWith("tk_");
        boolean loginIsToken = auth.isEmpty() ? looksLikeToken : auth.equals("token");
        if (token.isEmpty() && loginIsToken) {
            token = url.password.isEmpty() ? url.user : url.password;
        }
        require(token.matches("[!-~]*"), "the token must be ASCII without spaces");
        secret = token.isEmpty() ? url.password : token;
        authorization = token.isEmpty() ? WebCall.basic(url.user, url.password) : "Bearer " + token;
    }

    /** Creates an endpoint for another topic on the same server, with the same login. */
    NtfyEndpoint(NtfyEndpoint other, String topic) {
        this.topic = topic;
        uri = other.uri.resolve("/" + topic);
        secret = other.secret;
        authorization = other.authorization;
    }

    /** Returns whether the login crosses a network unencrypted. */
    boolean exposesLogin() {
        return !secret.isEmpty() && uri.getScheme().equals("http") && !Interfaces.namesLoopback(ChannelUrl.Server.of(uri).host());
    }

    /** Returns the URLs that this topic may have had before TLS was switched on or off. That switch often changes the port too. */
    Stream<String> withOtherScheme() {
        ChannelUrl.Server server = ChannelUrl.Server.of(uri);
        boolean hasTls = uri.getScheme().equals("https");
        return Stream.concat(Stream.of(":" + server.port(), ""), hasTls ? USUAL_HTTP_PORTS.stream() : Stream.empty()).distinct()
                .map(port -> (hasTls ? "http://" : "https://") + server.host() + port + uri.getRawPath());
    }

    /** Returns the URL of a companion topic, such as {@code TOPIC-reply}. Its name derives from this topic's, so it is secret too. */
    URI sibling(String suffix) {
        String name = topic + suffix;
        String unique = Notice.digest(topic) + suffix;
        return uri.resolve("/" + (name.length() <= MAX_NAME ? name : topic.substring(0, MAX_NAME - unique.length()) + unique));
    }

    /** Returns the URL of the topic to which the buttons post their taps. */
    URI replies() {
        return sibling("-reply");
    }

    /** Creates a request with this endpoint's login. {@code text} is the body, or null for a GET. */
    WebCall call(URI address, String text) {
        return new WebCall(address, text == null ? "" : "text/plain; charset=utf-8", text).header("Authorization", authorization);
    }

    SendResult resultOf(WebCall.Reply reply) {
        Map<?, ?> json = reply.json();
        // An empty reply is accepted, since it may come from a relay or be truncated. Any other reply without an id is not from ntfy.
        if (reply.status() / 100 == 2 && !json.containsKey("id") && !reply.body().strip().matches("(\\{})?")) {
            return SendResult.failed(reply.problem("but not from ntfy: is a login page in the way?"));
        }
        SendResult result = reply.result(Problems.quote(json.get("error"), secret, topic));
        if (DAILY_QUOTA.equals(json.get("code"))) {
            return SendResult.failed(result.problem(), Math.max(QUOTA_MS, reply.retryAfterMs()));
        }
        return reply.status() == 429 ? SendResult.failed(result.problem(), Math.max(RATE_LIMIT_MS, reply.retryAfterMs())) : result;
    }
}
