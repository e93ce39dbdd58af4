package sensornet.alarm;

import java.text.Normalizer;

/**
 * Chooses sensors or hosts: an id, a name, or a pattern in which {@code *} stands for any text.
 *
 * @param bearer the id that had this name when a rule was added, or empty. Renaming a sensor must not leave it unwatched
 */
public record Selector(String text, String bearer) {
    public Selector {
        text = composed(text);
    }

    public Selector(String text) {
        this(text, "");
    }

    /** Names are kept with composed accents, and a Mac may send a letter and its accent apart. ASCII does not load the tables. */
    public static String composed(String text) {
        return text.chars().allMatch(c -> c < 0x80) ? text : Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    public boolean isPattern() {
        return text.indexOf('*') >= 0;
    }

    /** Takes time in proportion to the product of both lengths at worst, whatever the pattern. */
    public boolean matches(String name) {
        int p = 0;
        int star = -1;
        int resume = 0;
        for (int n = 0; n < name.length(); ) {
            if (p < text.length() && text.charAt(p) == '*') {
                star = p++;
                resume = n;
            } else if (p < text.length() && text.charAt(p) == name.charAt(n)) {
                p++;
                n++;
            } else if (star >= 0) {
                p = star + 1;
                n = ++resume;
            } else {
                return false;
            }
        }
        while (p < text.length() && text.charAt(p) == '*') {
            p++;
        }
        return p == text.length();
    }

    /** As it stands in a rule. */
    @Override
    public String toString() {
        if (text.matches("[A-Za-z0-9._*-]+") && !text.equalsIgnoreCase("host")) {
            return text;
        }
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
