package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.net.URI;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import sensornet.base.text.MessageText;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;

/** Sends notifications to one Pushover user or delivery group. */
final class PushoverSender extends ReadableSender {
    private static final String KEY = "[A-Za-z0-9_-]{1,64}";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int LOW = -2;
    private static final int MODERATE = -1;
    private static final int NORMAL = 0;
    private static final int HIGH = 1;
    private static final int EMERGENCY = 2;
    private static final Double YES = 1.0;
    private static final int MAX_DEVICE = 25;
    private static final int MAX_BYTES = 1_024;
    /** The minimum pause that Pushover requires after a temporary failure. */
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
        priority = priority(url.choice("priority", "low", "moderate", "normal", "high", "emergency", "-2", "-1", "0", "1", "2"));
        sound = url.parameter("sound");
        ownLink = url.parameter("url");
        linkTitle = url.parameter("url_title");
        // A retry= of 10 or less is ignored, because Apprise uses it for the number of send attempts.
        String repeat = url.parameter("interval", "retry");
        retry = seconds(url.parameter("interval").isEmpty() && repeat.matches("\\d|10") ? "" : repeat, 900, "retry", 30);
        expire = seconds(url.parameter("expire"), 3_600, "expire", 0);
    }

    static List<Sender> of(ChannelUrl url) {
        List<Sender> senders = new ArrayList<>();
        List<String> devices = new ArrayList<>();
        for (String target : url.targets()) {
            if (target.startsWith("#")) {
                senders.add(new PushoverSender(url, target.substring(1), ""));
            } else if (!target.equals("ALL_DEVICES")) {
                require(target.matches("[A-Za-z0-9_-]{1,25}"), "a device name must be 1-25 characters from A-Z a-z 0-9 _ -");
                devices.add(target);
            }
        }
        if (!devices.isEmpty() || senders.isEmpty()) {
            senders.add(new PushoverSender(url, url.user, String.join(",", devices)));
        }
        return senders;
    }

    private static int priority(String level) {
        return switch (level) {
            case "low" -> LOW;
            case "moderate" -> MODERATE;
            case "normal" -> NORMAL;
            case "high", "" -> HIGH;
            case "emergency" -> EMERGENCY;
            default -> Integer.parseInt(level);
        };
    }

    private static int seconds(String text, int byDefault, String name, int min) {
        if (text.isEmpty()) {
            return byDefault;
        }
        int seconds = text.matches("\\d{1,5}") ? Integer.parseInt(text) : -1;
        require(seconds >= min && seconds <= 10_800, name + "= must be a number of seconds from " + min + " to 10800");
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

    /** Includes the app token in the fingerprint, because a Pushover receipt is valid only for the app that sent the message. */
    @Override
    public ChannelTraits traits() {
        return new ChannelTraits(kind().word(), ChannelUrl.fingerprint(destination() + " " + token + " " + uri), false, 0);
    }

    /** Returns the configured priority for an urgent message. Other messages are capped at NORMAL, or MODERATE if they are quiet. */
    private int priorityOf(ReadableMessage message) {
        if (message.isUrgent()) {
            return priority;
        }
        return Math.min(priority, message.isQuiet() ? MODERATE : NORMAL);
    }

    WebCall request(ReadableMessage message, String link) {
        int level = priorityOf(message);
        Map<String, String> form = new LinkedHashMap<>();
        form.put("token", token);
        form.put("user", user);
        form.put("device", devices);
        form.put("title", message.title());
        form.put("message", message.text(MAX_BYTES));
        form.put("priority", Integer.toString(level));
        form.put("sound", message.isUrgent() ? sound : "");
        form.put("url", ownLink.isEmpty() ? link : ownLink);
        form.put("url_title", linkTitle);
        if (level == EMERGENCY) {
            form.put("retry", Integer.toString(retry));
            form.put("expire", Integer.toString(expire));
        }
        return new WebCall(uri, FORM, form.entrySet().stream().filter(field -> !field.getValue().isEmpty())
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8)).collect(Collectors.joining("&")));
    }

    @Override
    SendResult post(ReadableMessage message, String link) {
        List<String> alarms = message.news() == ReadableMessage.News.TEST ? List.of() : message.excerpt(MAX_BYTES).alarms();
        return call(request(message, link), json -> {
            if (json.get("info") instanceof String info && !info.isBlank()) { // For example, the user has no active device.
                return SendResult.refused("HTTP 200, but " + Problems.quote(info, token, user));
            }
            return json.get("receipt") instanceof String receipt && receipt.matches(KEY) && !alarms.isEmpty()
                    ? new SendResult(new ServiceAnswer.Emergency(receipt, alarms)) : SendResult.SENT;
        });
    }

    @Override
    public SendResult perform(Errand errand, Errand.Context context) {
        SendResult result;
        if (errand instanceof Errand.AskReceipt ask) {
            result = call(new WebCall(receipt(ask.emergency(), ".json?token=" + token), "", null),
                    json -> onReceipt(ask.emergency(), json, context));
        } else if (errand instanceof Errand.StopRepeats stop) {
            result = call(new WebCall(receipt(stop.emergency(), "/cancel.json"), FORM, "token=" + token), json -> SendResult.SENT);
        } else {
            return super.perform(errand, context);
        }
        // Any refusal is taken to mean that Pushover no longer knows the receipt, so nothing is left to do.
        return result.verdict() == Verdict.FORBIDDEN ? SendResult.SENT : result;
    }

    @Override
    SendResult checkConnection() {
        return new WebCall(uri.resolve("users/validate.json"), FORM, "token=" + token + "&user=" + user)
                .send(reply -> reply.declinesCheck() ? SendResult.SENT : resultOf(reply, json -> SendResult.SENT));
    }

    private URI receipt(ServiceAnswer.Emergency emergency, String rest) {
        return uri.resolve("receipts/" + URLEncoder.encode(emergency.receipt(), UTF_8) + rest);
    }

    /** Handles an emergency's status. An acknowledgement is credited to the device, as {@code acknowledged_by} is a secret key. */
    private SendResult onReceipt(ServiceAnswer.Emergency emergency, Map<?, ?> json, Errand.Context context) {
        if (YES.equals(json.get("acknowledged"))) {
            String device = MessageText.line(Problems.quote(json.get("acknowledged_by_device"), token, user), MAX_DEVICE);
            long timeMs = json.get("acknowledged_at") instanceof Double seconds ? (long) (seconds * 1_000) : 0;
            context.tapped(new ButtonTap(ButtonTap.Button.ACKNOWLEDGE, emergency.alarms(), device, timeMs, true));
            return SendResult.SENT;
        }
        return YES.equals(json.get("expired")) ? SendResult.SENT : new SendResult(emergency);
    }

    private SendResult call(WebCall call, Function<Map<?, ?>, SendResult> accepted) {
        SendResult result = call.send(reply -> resultOf(reply, accepted));
        return result.verdict() == SendResult.Verdict.FAILED
                ? SendResult.failed(result.problem(), Math.max(PAUSE_MS, result.retryAfterMs())) : result;
    }

    /** Converts the reply to a result. Any 4xx, even 429, gives FORBIDDEN, since Pushover blocks clients that repeat such a request. */
    private SendResult resultOf(WebCall.Reply reply, Function<Map<?, ?>, SendResult> accepted) {
        Map<?, ?> json = reply.json();
        Object status = json.get("status");
        if (reply.status() == 200 && YES.equals(status)) {
            return accepted.apply(json);
        }
        SendProblem problem = reply.problem(detail(json, reply.status()));
        boolean invalid = reply.status() / 100 == 4 || (reply.status() == 200 && status != null);
        return invalid ? SendResult.forbidden(problem) : SendResult.failed(problem, reply.retryAfterMs());
    }

    private String detail(Map<?, ?> json, int httpStatus) {
        if (json.get("errors") instanceof List<?> errors && !errors.isEmpty()) {
            return Problems.quote(errors.get(0), token, user);
        }
        return httpStatus == 200 ? "but without status 1" : "";
    }
}
