package sensornet.monitor.notify.message;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A tap on a button in a phone notification. It is untrusted, because anyone who knows the topic can forge one.
 *
 * @param ids alarm ids, each optionally followed by a value from {@link #encodeValue}; or a test's id, or the key of a summary or drill
 * @param device the name of the phone, or empty if the service does not provide it
 * @param timeMs the time of the tap, on the service's clock
 * @param isFresh false for an old tap that the service replays
 */
public record ButtonTap(Button button, List<String> ids, String device, long timeMs, boolean isFresh) {
    /** The maximum number of ids per tap, chosen to fit in a button's reply and in one logbook field. */
    public static final int MAX_IDS = 100;
    public static final ButtonTap UNREADABLE = new ButtonTap(Button.UNKNOWN, List.of(), "", 0, false);

    /** The kind of button. When tapped, a button posts its keyword followed by its ids. */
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

    /** Encodes the value that a reminder shows, to be placed after the alarm's id. */
    public static String encodeValue(double value) {
        return "-" + HexFormat.of().toHexDigits(Float.floatToIntBits((float) value));
    }

    /** Returns the value that the message showed for the alarm, or empty if the tap includes none. */
    public Optional<Double> shownValue(String alarm) {
        return ids.stream().dropWhile(id -> !id.equals(alarm)).skip(1).findFirst().filter(next -> next.matches("-[0-9a-f]{8}"))
                .map(next -> Double.valueOf(Float.toString(Float.intBitsToFloat(HexFormat.fromHexDigits(next, 1, next.length())))));
    }

    /** Parses the output of {@link Button#body}. Returns {@link #UNREADABLE} for malformed text. */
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
