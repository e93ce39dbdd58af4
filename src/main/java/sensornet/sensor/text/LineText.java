package sensornet.sensor.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import sensornet.payload.Scan;

/** The text of lines. */
public final class LineText {
    private static final char REPLACED = '\uFFFD';

    private LineText() {
    }

    /**
     * The bytes as UTF-8, or as Latin-1 if they are not valid: spreadsheets in Western Europe save CSV so. With replaced letters
     * {@code Küche} and {@code Köche} would be one sensor.
     */
    static String of(byte[] line, int from, int to) {
        String text = new String(line, from, to - from, StandardCharsets.UTF_8);
        return text.indexOf(REPLACED) < 0 || isUtf8(line, from, to) ? text : new String(line, from, to - from, StandardCharsets.ISO_8859_1);
    }

    /** The same for each of several lines, since a program can copy them from several files. */
    public static String ofAll(byte[] lines) {
        if (isAscii(lines) || isUtf8(lines, 0, lines.length)) {
            return new String(lines, StandardCharsets.UTF_8);
        }
        StringBuilder text = new StringBuilder(lines.length);
        for (int from = 0, to; from < lines.length; from = to) {
            to = Math.min(Scan.indexOf(lines, from, lines.length, (byte) '\n') + 1, lines.length);
            text.append(of(lines, from, to));
        }
        return text.toString();
    }

    private static boolean isAscii(byte[] text) {
        for (byte each : text) {
            if (each < 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isUtf8(byte[] line, int from, int to) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line, from, to - from));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
