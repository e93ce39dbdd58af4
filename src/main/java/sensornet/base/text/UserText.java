package sensornet.base.text;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import sensornet.base.Internal;

/** One spelling for names, notes and comments that look the same. */
@Internal
public final class UserText {
    private UserText() {
    }

    /** Names are kept with composed accents, and a Mac may send a letter and its accent apart. ASCII does not load the tables. */
    public static String composed(String text) {
        return text.chars().allMatch(c -> c < 0x80) ? text : Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    /** On one line, and without the marks that set the direction: they would reverse what follows in a table or a message. */
    public static String line(String text) {
        return composed(text).replaceAll("[\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]", "").replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ")
                .strip();
    }

    /** What stands between commas, without blanks around it, and without empty parts. */
    public static List<String> list(String text) {
        return Arrays.stream(text.split(",")).map(String::strip).filter(part -> !part.isEmpty()).toList();
    }
}
