package sensornet.internal.message;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Somebody has tapped a button of a message on their phone. Whoever knows the topic can make one up.
 *
 * @param ids of alarms, each perhaps followed by a {@link #word}; or the id of a test, or the key of a summary or a drill
 * @param device empty if the service does not name it
 * @param timeMs by the service's clock
 * @param isFresh false for an old one that the service replays
 */
public record ButtonTap(Button button, List<String> ids, String device, long timeMs, boolean isFresh) {
    /** So many ids fit a reply, and a field of the logbook. */
    public static final int MAX_IDS = 100;
    public static final ButtonTap UNREADABLE = new ButtonTap(Button.UNKNOWN, List.of(), "", 0, false);

    /** A button posts its word, and then its ids. */
    public enum Button {
        ACKNOWLEDGE("ack"), STATUS("status"), CHECKED("checked"), HEARD("heard"), UNKNOWN("");

        private final String word;

        Button(String word) {
            this.word = word;
        }

        public String body(List<String> ids) {
            return (word + " " + String.join(" ", ids)).strip();
        }
    }

    public ButtonTap {
        ids = List.copyOf(ids);
    }

    /** The value that a reminder gave, to follow the id of its alarm. Release 0.4.0 takes it for an id that it does not know. */
    public static String word(double value) {
        return "-" + HexFormat.of().toHexDigits(Float.floatToIntBits((float) value));
    }

    /** Empty if the button gave no value for that alarm. */
    public Optional<Double> shown(String alarm) {
        return ids.stream().dropWhile(id -> !id.equals(alarm)).skip(1).findFirst().filter(next -> next.matches("-[0-9a-f]{8}"))
                .map(next -> Double.valueOf(Float.toString(Float.intBitsToFloat(HexFormat.fromHexDigits(next, 1, next.length())))));
    }

    /** Reads {@link Button#body} back. */
    public static ButtonTap parse(String body, long timeMs, boolean isFresh) {
        List<String> words = List.of(body.strip().split(" ", MAX_IDS + 1));
        List<String> ids = words.subList(1, words.size());
        for (Button button : Button.values()) {
            if (button.word.equals(words.get(0)) && ids.isEmpty() == (button == Button.STATUS)
                    && ids.stream().allMatch(id -> id.matches("[0-9a-f-]{1,36}"))) {
                return new ButtonTap(button, ids, "", timeMs, isFresh);
            }
        }
        return UNREADABLE;
    }
}
