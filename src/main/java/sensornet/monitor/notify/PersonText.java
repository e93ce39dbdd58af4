package sensornet.monitor.notify;

import java.time.Duration;
import java.util.Optional;
import sensornet.base.text.DurationText;
import sensornet.base.text.MessageText;
import sensornet.base.text.UserText;
import sensornet.monitor.notify.channel.ChannelOption;

/** Parses a person's name and delay, and builds the texts that explain them. Used by the dashboard, the command line and setup. */
public final class PersonText {
    private static final int MAX_QUOTED = 40;

    private PersonText() {
    }

    /**
     * Converts a name to one word, so that rules can refer to it: "Mary O'Neil" becomes {@code Mary-ONeil}.
     *
     * @throws IllegalArgumentException with a one-line message, if the result is not a valid channel name
     */
    public static String name(String typed) {
        String name = UserText.composed(typed.strip().replaceAll("['’\\p{Cf}]", "").replaceAll("[\\h・·]+", "-"));
        if (!ChannelOption.isName(name)) {
            throw new IllegalArgumentException(quoted(typed) + " is not a valid name: use up to 32 letters, such as Anna");
        }
        return name;
    }

    /**
     * Parses a delay. A bare number such as 30 is refused, because it means seconds elsewhere but the user probably means minutes.
     *
     * @throws IllegalArgumentException with a one-line message, if the text is not a duration below one year
     */
    public static Duration delay(String typed) {
        String text = typed.strip().replaceFirst("^after ", "");
        if (text.matches("(?i)0|none|now|at once")) {
            return Duration.ZERO;
        }
        return DurationText.withUnit(text).filter(after -> after.compareTo(DurationText.YEAR) < 0).orElseThrow(() ->
                new IllegalArgumentException(quoted(typed) + " is not a valid delay: type now, or a duration such as 30m or 2h"));
    }

    static String quoted(String typed) {
        return "'" + MessageText.line(typed, MAX_QUOTED) + "'";
    }

    /** Returns the phrase that follows "Anna is notified", such as "at once". */
    public static String when(long afterMs) {
        return afterMs == 0 ? "at once" : "if nobody acknowledges an alarm within " + DurationText.words(afterMs);
    }

    public static String limitations(String name, long afterMs) {
        String always = name + " will not get \"The site is dark\" (sent when all hosts are offline), or alarms that a rule sends"
                + " only to other channels.";
        return afterMs == 0 ? always : always + "\n" + name + " will also not get summaries, or alarms that end or are acknowledged"
                + " within " + DurationText.words(afterMs)
                + ". If all of a rule's recipients are people, the person with the shortest delay is notified at once.";
    }

    /** Returns a warning if a change raises the number of ntfy.sh topics without a delay to two or more. */
    public static Optional<String> quotaWarning(long before, long after) {
        if (after <= Math.max(1, before)) {
            return Optional.empty();
        }
        return Optional.of("Warning: " + after + " topics on ntfy.sh are notified at once. They share its quota of 250 messages a day,"
                + " and a message counts once for each topic. Give additional people a delay, or use your own server."
                + " The quota still applies if your server uses upstream-base-url, which iPhones need.");
    }
}
