package sensornet.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static sensornet.notify.channel.ChannelUrl.require;

import java.net.URI;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sensornet.alarm.Notice;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.SendResult;

/** One user or delivery group of Pushover. */
final class PushoverSender implements Sender {
    private static final String KEY = "[A-Za-z0-9_-]{1,64}";
    private static final List<String> PRIORITIES = List.of("low", "moderate", "normal", "high", "emergency");
    private static final int EMERGENCY = 2;
    private static final int MAX_BYTES = 1_024;
    /** Pushover asks for this pause after any passing fault. */
    private static final long PAUSE_MS = 5_000;

    private final URI uri;
    private final String token;
    private final String user;
    private final String devices;
    private final int priority;
    private final String sound;
    private final String ownLink;
    private final String linkTitle;
    private final int retry;
    private final int expire;

    private PushoverSender(ChannelUrl url, String user, String devices) {
        require(user.matches(KEY) && url.authority.matches(KEY) && url.password.isEmpty(), "must be pover://USER_KEY@APP_TOKEN");
        uri = ChannelUrl.web(url.api("https://api.pushover.net") + "/1/messages.json");
        token = url.authority;
        this.user = user;
        this.devices = devices;
        String level = url.choice("priority", "low", "moderate", "normal", "high", "emergency", "-2", "-1", "0", "1", "2");
        priority = level.isEmpty() ? 1 : PRIORITIES.contains(level) ? PRIORITIES.indexOf(level) - 2 : Integer.parseInt(level);
        sound = url.parameter("sound");
        ownLink = url.parameter("url");
        linkTitle = url.parameter("url_title");
        retry = seconds(url.parameter("retry", "interval"), 900, "retry", 30);
        expire = seconds(url.parameter("expire"), 3_600, "expire", 0);
    }

    static List<Sender> of(ChannelUrl url) {
        List<Sender> senders = new ArrayList<>();
        List<String> devices = new ArrayList<>();
        for (String target : url.targets()) {
            if (target.startsWith("#")) {
                senders.add(new PushoverSender(url, target.substring(1), ""));
            } else {
                require(target.matches("[A-Za-z0-9_-]{1,25}"), "a device is 1-25 of A-Z a-z 0-9 _ -");
                devices.add(target);
            }
        }
        if (!devices.isEmpty() || senders.isEmpty()) {
            senders.add(new PushoverSender(url, url.user, String.join(",", devices)));
        }
        return senders;
    }

    private static int seconds(String text, int byDefault, String name, int least) {
        int seconds = text.isEmpty() ? byDefault : text.matches("\\d{1,5}") ? Integer.parseInt(text) : -1;
        require(seconds >= least && seconds <= 10_800, name + "= must be a number of seconds from " + least + " to 10800");
        return seconds;
    }

    @Override
    public Kind kind() {
        return Kind.PUSHOVER;
    }

    @Override
    public String destination() {
        return user + " " + devices;
    }

    WebCall request(List<Notice> notices, String link) {
        Bulletin bulletin = new Bulletin(notices);
        int level = bulletin.isUrgent() ? priority : Math.min(0, priority);
        Map<String, String> form = new LinkedHashMap<>();
        form.put("token", token);
        form.put("user", user);
        form.put("device", devices);
        form.put("title", bulletin.title());
        form.put("message", bulletin.text(MAX_BYTES));
        form.put("priority", Integer.toString(level));
        form.put("sound", bulletin.isUrgent() ? sound : "");
        form.put("url", ownLink.isEmpty() ? link : ownLink);
        form.put("url_title", linkTitle);
        if (level == EMERGENCY) {
            form.put("retry", Integer.toString(retry));
            form.put("expire", Integer.toString(expire));
        }
        return new WebCall(uri, "application/x-www-form-urlencoded", form.entrySet().stream().filter(field -> !field.getValue().isEmpty())
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8)).collect(Collectors.joining("&")));
    }

    @Override
    public SendResult send(List<Notice> notices, String link) {
        SendResult result = request(notices, link).send(this::judge);
        return result.verdict() == SendResult.Verdict.FAILED
                ? SendResult.failed(result.problem(), Math.max(PAUSE_MS, result.retryAfterMs())) : result;
    }

    /** Pushover blocks addresses that repeat a request after a 4xx, and that includes its 429. */
    private SendResult judge(WebCall.Reply reply) {
        Map<?, ?> json = reply.json();
        Object status = json.get("status");
        if (reply.status() == 200 && Double.valueOf(1).equals(status)) {
            return SendResult.SENT;
        }
        String problem = reply.problem(json.get("errors") instanceof List<?> errors && !errors.isEmpty()
                ? Problems.quote(errors.get(0), token, user) : reply.status() == 200 ? "but without status 1" : "");
        boolean invalid = reply.status() / 100 == 4 || reply.status() == 200 && status != null;
        return invalid ? SendResult.forbidden(problem) : SendResult.failed(problem, reply.retryAfterMs());
    }
}
