package sensornet.internal.message;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sensornet.base.Internal;
import sensornet.base.text.MessageText;
import sensornet.logbook.Edit;
import sensornet.logbook.LogbookEvent;

/**
 * A message to people that is no alarm, such as a daily summary or "Acknowledged by Anna". Only a drill makes a sound. A memo has a kind of
 * its own in the logbook, so that members of release 0.3.0 leave it alone.
 *
 * @param key from {@code Notice.digest}, and the same on every host; each channel gets a key once
 * @param subject a newer memo with the same subject replaces this one
 * @param text lines, the most important first; what does not fit is counted
 * @param to names of channels with commas between them, or empty for all that people read except escalations
 * @param isSummary it has the button {@code Checked}, and waits a week for a channel instead of minutes
 * @param attachment what {@link SummaryHooks#attachment} makes a mail's file of, or empty
 * @param alarmSubjects for each of a summary's first lines, the name of the sensor or host whose open alarm it shows, or "". The list is
 *     empty for other memos, and for the summaries of releases up to 0.10.0
 */
public record Memo(String key, String subject, String title, String text, String to, boolean isSummary, String attachment,
        @Internal List<String> alarmSubjects) {
    public static final String KIND = "notify.memo";
    /** Fits one message of ntfy, and two fields of the logbook. */
    public static final int MAX_BYTES = 3_990;
    private static final int MAX_TITLE = 120;
    private static final String DRILL = "drill";
    private static final String WATCHED = "watched ";

    @Internal
    public Memo {
        alarmSubjects = List.copyOf(alarmSubjects);
        title = MessageText.line(title, MAX_TITLE);
        text = String.join("\n", MessageText.fit(text.lines().map(line -> MessageText.line(line, MAX_BYTES)).toList(), MAX_BYTES));
    }

    public Memo(String key, String subject, String title, String text, String to, boolean isSummary, String attachment) {
        this(key, subject, title, text, to, isSummary, attachment, List.of());
    }

    /** One that is no summary. */
    public static Memo brief(String key, String subject, String title, String text, String to) {
        return new Memo(key, subject, title, text, to, false, "");
    }

    /** It rings as an alarm does, and has the button {@code I hear it}. It is made when it is sent, and is never appended. */
    public static Memo drill(String key) {
        return drill(key, "");
    }

    /** Returns a drill that names the group by its title, unless that is empty. */
    @Internal
    public static Memo drill(String key, String groupTitle) {
        String forGroup = groupTitle.isEmpty() ? "" : " for " + groupTitle;
        return brief(key, DRILL, "Drill", "This is a drill" + forGroup + ". Please tap I hear it.", "");
    }

    public boolean isDrill() {
        return subject.equals(DRILL);
    }

    /** Reports the end of a defrost. */
    public static Memo watchedAgain(String key, String sensor, String name, String text) {
        return brief(key, WATCHED + sensor, "Watched again: " + name, text, "");
    }

    public boolean isWatchedAgain() {
        return !isSummary && subject.startsWith(WATCHED);
    }

    /** Once this is appended to the logbook, the group sends the memo. */
    public Edit edit() {
        int half = text.length() / 2;
        int cut = half > 0 && Character.isLowSurrogate(text.charAt(half)) ? half - 1 : half;
        return Edit.put(KIND, subject, Map.of("key", key, Edit.SUMMARY, title, "text", text.substring(0, cut), "rest", text.substring(cut),
                "to", to, "scheduled", Boolean.toString(isSummary), "attachment", attachment,
                "alarms", alarmSubjects.stream().map(name -> name + "\n").collect(Collectors.joining())));
    }

    /** Reads {@link #edit} back. */
    public static Optional<Memo> of(LogbookEvent event) {
        return Optional.of(new Memo(event.field("key"), event.key(), event.field(Edit.SUMMARY), event.field("text") + event.field("rest"),
                event.field("to"), Boolean.parseBoolean(event.field("scheduled")), event.field("attachment"),
                event.field("alarms").lines().toList()))
                .filter(memo -> memo.key.matches("[0-9a-f]{16}"));
    }
}
