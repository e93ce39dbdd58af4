package sensornet.monitor.alarm.rule;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import sensornet.base.text.MessageText;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;

/**
 * A sentence together with its past tense, which is used if the message is delivered late. Both are built from the same parts, so no code
 * has to search a finished sentence for its verbs.
 *
 * @param valueEnd the index in {@code past} after the first measured value, where its time can be inserted; 0 if there is no such value
 * @param measured when that value was measured, in milliseconds since 1970
 */
public record Wording(String text, String past, int valueEnd, long measured) {
    public static final Wording IS = of(" is ", " was ");
    public static final Wording NOW_IT_IS = of("; now it is ", "; it was ");

    private static final String VALUE_END = "value_end";
    private static final Pattern PRESENT_VERB = Pattern.compile("(?: now( it))? is (?=(?:back )?at -?\\d)");
    private static final Pattern OWN_VALUE = Pattern.compile("(?<!its probe \\S{1,99}) was (back )?at -?\\d.*?(?=[,;]| after | \\(|$)");

    /** Returns words that are the same in both tenses. */
    public static Wording of(String text) {
        return of(text, text);
    }

    private static Wording of(String text, String past) {
        return new Wording(text, past, 0, 0);
    }

    /** Returns the wording stored in the event by {@link #fields}, or null if the event lacks those fields. */
    public static Wording storedIn(LogbookEvent event) {
        String text = event.field(Edit.SUMMARY);
        return event.field(VALUE_END).isEmpty() ? null : new Wording(text, event.fields().getOrDefault("past", text),
                (int) Alarm.longField(event, VALUE_END), Alarm.longField(event, "value_time"));
    }

    /** Guesses the past tense from plain text, which is all that the logbook entries of release 0.9.0 and earlier have. */
    public static Wording parse(String text, long measured) {
        String past = PRESENT_VERB.matcher(text).replaceAll("$1 was ");
        if (past.equals(text)) {
            return of(text, text.replaceFirst(" is ", " was "));
        }
        return new Wording(text, past, OWN_VALUE.matcher(past).results().mapToInt(MatchResult::end).max().orElse(0), measured);
    }

    /** Returns the logbook fields that store this wording. The text itself is stored separately, as the event's summary. */
    public Map<String, String> fields() {
        return equals(of(text)) ? Map.of(VALUE_END, "0")
                : Map.of(VALUE_END, Integer.toString(valueEnd), "value_time", Long.toString(measured), "past", past);
    }

    public Wording then(String more) {
        return then(of(more));
    }

    public Wording then(Wording more) {
        if (hasValue() || !more.hasValue()) {
            return new Wording(text + more.text, past + more.past, valueEnd, measured);
        }
        return new Wording(text + more.text, past + more.past, past.length() + more.valueEnd, more.measured);
    }

    /** Appends a value, such as "at 8 °C", that was measured at the given wall time. */
    public Wording thenValue(String value, long wallMs) {
        return then(new Wording(value, value, value.length(), wallMs));
    }

    public boolean hasValue() {
        return valueEnd > 0 && valueEnd <= past.length();
    }

    /** Returns whether the text has a value in the present tense: true for "is at 8 °C", false for a failed probe's "was at 8 °C". */
    public boolean hasCurrentValue() {
        return hasValue() && !text.regionMatches(0, past, 0, valueEnd);
    }

    public Wording inThePast() {
        return new Wording(past, past, valueEnd, measured);
    }

    /** Returns the wording to use once its value is out of date: "is at 8 °C" becomes "was at 8 °C". */
    public Wording outdated() {
        return hasValue() ? of(past) : this;
    }

    /** Inserts the time of the measurement after the value: "is at 8 °C" becomes "was at 8 °C at 03:12". */
    public Wording dated(String clock) {
        String start = past.substring(0, valueEnd) + " at " + clock;
        return of(start + (hasCurrentValue() ? past : text).substring(valueEnd), start + past.substring(valueEnd));
    }

    public Wording cutTo(int maxChars) {
        return new Wording(MessageText.line(text, maxChars), MessageText.line(past, maxChars), valueEnd, measured);
    }
}
