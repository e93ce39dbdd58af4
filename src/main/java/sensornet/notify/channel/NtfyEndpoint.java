package sensornet.notify.channel;

import static sensornet.notify.channel.ChannelUrl.require;

import java.net.URI;
import java.util.Map;
import sensornet.alarm.Notice;
import sensornet.notify.delivery.SendResult;

/** Where a topic of ntfy is, how to log in, and what the server's answers mean. Whoever knows the topic can read it, so it is a secret. */
final class NtfyEndpoint {
    static final String HOSTED = "ntfy.sh";
    private static final int MAX_NAME = 64;
    /** Its 429 names no time, or 5 seconds at most. But each 429 counts towards a ban, and it forgets only one in 6 seconds. */
    private static final long RATE_LIMIT_MS = 10_000;
    private static final Double DAILY_QUOTA = 42_908.0;
    /** The quota is back only the next day, and ntfy.sh bans an address that keeps trying. */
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

    /** Another topic on the same server, with the same login. */
    NtfyEndpoint(NtfyEndpoint other, String topic) {
        this.topic = topic;
        uri = other.uri.resolve("/" + topic);
        secret = other.secret;
        authorization = other.authorization;
    }

    /** Another topic that only those can name who know this one. */
    URI beside(String suffix) {
        String name = topic + suffix;
        String unique = Notice.digest(topic) + suffix;
        return uri.resolve("/" + (name.length() <= MAX_NAME ? name : topic.substring(0, MAX_NAME - unique.length()) + unique));
    }

    /** Where the buttons post. */
    URI replies() {
        return beside("-reply");
    }

    /** @param text null for a GET */
    WebCall call(URI address, String text) {
        return new WebCall(address, text == null ? "" : "text/plain; charset=utf-8", text).header("Authorization", authorization);
    }

    SendResult judge(WebCall.Reply reply) {
        Map<?, ?> json = reply.json();
        // An answer that says nothing may be a relay's, or have broken off. One that says something else is not ntfy's.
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
