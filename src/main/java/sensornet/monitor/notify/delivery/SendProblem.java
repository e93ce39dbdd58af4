package sensornet.monitor.notify.delivery;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.base.text.MessageText;

/**
 * Why a request to a notification service failed. Logic uses the reason and the task, and the text is for people. The mark of a connection
 * check has only the text, as have the stored entries of releases up to 0.15.0, so the wording that {@link #parse} matches must stay.
 *
 * @param text the error without secrets, such as "on lab1, dark=: HTTP 403, forbidden", or empty if nothing failed
 * @param task the name of the background task that failed, such as {@link #DARK}, or empty
 */
public record SendProblem(Reason reason, String text, String task) {
    public static final SendProblem NONE = of("");
    public static final SendProblem TIMEOUT = of(Reason.TIMEOUT, "the server did not answer in time");
    public static final SendProblem UNKNOWN_HOST = of(Reason.UNREACHABLE, "the name of the server cannot be resolved");
    public static final SendProblem UNREACHABLE = of(Reason.UNREACHABLE, "the server cannot be reached");
    public static final SendProblem BROKEN = of(Reason.UNREACHABLE, "the connection broke, or the server speaks another protocol");
    public static final String LISTENING = "listening for buttons";
    public static final String DARK = "dark=";
    static final String EARLIER = "at its last message: ";
    private static final int MAX_TEXT = 400;
    private static final Pattern START = Pattern.compile("(?:on \\S+, |" + EARLIER + ")?(?:(" + LISTENING + "|" + DARK + "): )?"
            + "(?:HTTP (\\d{3}))?");

    /** The causes that change a retry, a check or the advice for the user. */
    public enum Reason {
        TIMEOUT, UNREACHABLE, DENIED, NOT_FOUND, RATE_LIMITED,
        /** A mail server asks for a later retry, as in greylisting. */
        DEFERRED,
        /** A mail server has no usable TLS, so the password was not sent. */
        TLS_REQUIRED,
        LOGIN_DEFERRED, LOGIN_REFUSED, OTHER;

        public static Reason ofHttpStatus(int status) {
            return switch (status) {
                case 403 -> DENIED;
                case 404 -> NOT_FOUND;
                case 429 -> RATE_LIMITED;
                default -> OTHER;
            };
        }

        /** Returns the reason's name in the logbook and in JSON. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static SendProblem of(String text) {
        return of(Reason.OTHER, text);
    }

    public static SendProblem of(Reason reason, String text) {
        return new SendProblem(reason, text, "");
    }

    /** Reads the fields of a logbook entry or a JSON receipt. {@code field} returns "" for a missing one. */
    public static SendProblem read(UnaryOperator<String> field) {
        String text = MessageText.line(field.apply("problem"), MAX_TEXT);
        return Stream.of(Reason.values()).filter(reason -> reason.word().equals(field.apply("reason"))).findAny()
                .map(reason -> new SendProblem(reason, text, field.apply("task")))
                .orElseGet(() -> parse(text));
    }

    /** Recovers the task and the reason where only the text was stored or sent. A status counts only at the start, not in a quote. */
    public static SendProblem parse(String text) {
        Matcher start = START.matcher(text);
        start.lookingAt(); // Every part is optional, so this always matches.
        Reason reason = Reason.OTHER;
        if (start.group(2) != null) {
            reason = Reason.ofHttpStatus(Integer.parseInt(start.group(2)));
        } else if (text.startsWith(TIMEOUT.text, start.end())) {
            reason = Reason.TIMEOUT;
        } else if (Stream.of(TIMEOUT, UNKNOWN_HOST, UNREACHABLE, BROKEN).map(SendProblem::text).anyMatch(text::contains)) {
            reason = Reason.UNREACHABLE;
        }
        return new SendProblem(reason, text, Objects.toString(start.group(1), ""));
    }

    /** Returns the given fields of a logbook entry together with those that {@link #read} reads. */
    Map<String, String> addTo(Map<String, String> others) {
        Map<String, String> fields = new HashMap<>(others);
        fields.put("problem", text);
        if (!isEmpty()) {
            fields.put("reason", reason.word());
            fields.put("task", task);
        }
        return fields;
    }

    /** Returns this problem with another text, which is cut to one line that fits in the logbook. */
    SendProblem withText(String other) {
        return new SendProblem(reason, MessageText.line(other, MAX_TEXT), task);
    }

    SendProblem shortened() {
        return withText(text);
    }

    SendProblem inTask(String name) {
        return new SendProblem(reason, name + ": " + text, name);
    }

    /** Compares only the texts, because {@link #parse} does not recover every reason. */
    boolean readsLike(SendProblem other) {
        return text.equals(other.text);
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /** Returns whether the server did not answer, as when the Internet connection is down. */
    public boolean isUnanswered() {
        return reason == Reason.TIMEOUT || reason == Reason.UNREACHABLE;
    }

    public boolean isRateLimited() {
        return reason == Reason.RATE_LIMITED;
    }

    @Override
    public String toString() {
        return text;
    }
}
