package sensornet.listen;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import sensornet.sensor.source.Texts;
import sensornet.sensor.text.LineText;

/** Reads a query or a form as devices write it, who often encode nothing. */
final class FormFields {
    static final int MAX_LENGTH = 16 * 1024;

    /** A Shelly appends {@code ?hum=46} also to a URL that has a query. */
    private static final Pattern BETWEEN = Pattern.compile("[&?]");
    private static final Pattern PAIRS = Pattern.compile("&?[^\\s=&,;|:{\\[]++=(?:[^=&\\n]*+|[^&\\n]*+&[^\\n]*+)");
    /** The line of a sketch with one value, such as {@code T=22.75C}. It has nothing that a form would have encoded. */
    private static final Pattern WITH_UNIT = Pattern.compile("(?!(?i:token|password|passkey)=)\\p{L}\\w*+=-?[\\d.]++ ?[\\p{L}%\\u00b0]++");
    /** A time whose plus was not encoded, and so became a blank. */
    private static final Pattern LOST_PLUS = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:[\\d:.]+) (\\d\\d:?\\d\\d)");

    private FormFields() {
    }

    /** The content decides: {@code curl -d} calls everything a form, and sketches call a form anything. */
    static boolean isForm(String body) {
        return body.indexOf('=') >= 0 && PAIRS.matcher(body.strip()).matches() && !WITH_UNIT.matcher(body.strip()).matches();
    }

    /** The fields in their order. A name may be repeated only with the same value. */
    static Map<String, String> parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new Rejection(413, "a form has at most " + MAX_LENGTH + " bytes: send several readings as lines");
        }
        Map<String, String> fields = new LinkedHashMap<>();
        if (text.isEmpty()) {
            return fields;
        }
        for (String pair : BETWEEN.split(text.strip())) {
            int equals = pair.indexOf('=');
            String name = decoded((equals < 0 ? pair : pair.substring(0, equals)).replace('+', ' ')).strip();
            String value = equals < 0 ? "" : decoded(pair.substring(equals + 1).replace('+', ' ')).strip();
            value = value.indexOf(' ') < 0 ? value : LOST_PLUS.matcher(value).replaceFirst("$1+$2");
            String before = name.isEmpty() ? null : fields.put(name, value);
            if (before != null && !before.equals(value)) {
                throw new Rejection(400, Texts.shown(name) + " is there twice: give each value a name of its own");
            }
        }
        return fields;
    }

    /** A percent sign without two digits stays, as in {@code hum=46%}. */
    static String decoded(String text) {
        if (text.indexOf('%') < 0) {
            return text;
        }
        byte[] raw = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(raw.length);
        for (int i = 0; i < raw.length; i++) {
            if (raw[i] == '%' && i + 2 < raw.length && HexFormat.isHexDigit(raw[i + 1]) && HexFormat.isHexDigit(raw[i + 2])) {
                out.write(HexFormat.fromHexDigit(raw[i + 1]) * 16 + HexFormat.fromHexDigit(raw[i + 2]));
                i += 2;
            } else {
                out.write(raw[i]);
            }
        }
        return LineText.ofAll(out.toByteArray());
    }
}
