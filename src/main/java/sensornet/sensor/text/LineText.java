package sensornet.sensor.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import sensornet.model.payload.Scan;
import sensornet.sensor.source.Encodings;
import sensornet.sensor.source.Texts;

/**
 * Decodes the lines of sensors. A byte that cannot be decoded becomes a degree sign or {@link Texts#UNDECODABLE}. The parser refuses a
 * name with that character, because {@code Küche} and {@code Köche} would otherwise be one sensor.
 */
public final class LineText {
    private static final String ADVICE = "; if the sender does not use UTF-8, name its character set, as in --sensor-option"
            + " encoding=ISO-8859-1";
    private static final byte[] BOM = ByteOrderMark.UTF_8.getBytes();
    /** While a line is decoded, an undecodable byte is this lone surrogate plus its value. No decoder produces such a character. */
    private static final char ESCAPE = '\udc00';
    private static final Pattern ESCAPED = Pattern.compile("[\\udc00-\\udcff]");
    private static final String SCALE = "[CF](?![\\p{L}\\udc00-\\udcff])";
    /** Matches the bytes that stand for a degree sign in some character set. Other bytes are letters, as in {@code HÖF} and {@code HÜF}. */
    private static final Pattern DEGREE = Pattern.compile("\\udcb0" // Latin-1 and the code pages of Windows
            + "|[\\udcf8\\udca1\\udcba](?=" + SCALE + ")" // DOS, classic Macs, and the º of Spanish keyboards
            + "|(?<!\\p{L})[\\udcf8\\udca1\\udcba\\udcdf](?= ?" + SCALE + ")"); // Also LCD modules, whose sign is the ß of Latin-1.

    private LineText() {
    }

    /** Decodes one line, without its byte order mark. Any line can have one, since people concatenate files. */
    static String of(byte[] line, int start, int to, Charset charset) {
        int from = startsWith(line, start, to, BOM) ? start + BOM.length : start;
        ByteBuffer bytes = ByteBuffer.wrap(line, from, to - from);
        if (!Encodings.yieldsToUtf8(charset)) {
            return withDegrees(escaped(bytes, charset));
        }
        String text = new String(line, from, to - from, UTF_8);
        boolean isUtf8 = text.indexOf('\ufffd') < 0 || text.equals(escaped(bytes.duplicate(), UTF_8));
        return isUtf8 ? text : withDegrees(escaped(bytes, charset));
    }

    /** Decodes each line on its own, since a program can copy the lines from several files. */
    public static String ofAll(byte[] lines, Charset charset) {
        if (Encodings.yieldsToUtf8(charset)) {
            String whole = new String(lines, UTF_8);
            if (whole.indexOf('\ufffd') < 0 && whole.indexOf(ByteOrderMark.UTF_BOM) < 0) {
                return whole;
            }
        }
        StringBuilder text = new StringBuilder(lines.length);
        for (int from = 0, to; from < lines.length; from = to) {
            to = Math.min(Scan.indexOf(lines, from, lines.length, (byte) '\n') + 1, lines.length);
            text.append(of(lines, from, to, charset));
        }
        return text.toString();
    }

    public static boolean isUndecodable(String text) {
        return text.indexOf(Texts.UNDECODABLE) >= 0;
    }

    /** Returns the one-line reason why a name or title that {@link #isUndecodable} is refused. */
    public static String refusal(String name) {
        return Texts.shown(name) + " has a byte that cannot be decoded" + ADVICE;
    }

    /** @throws IllegalArgumentException with one line, if the name or title has an undecodable byte */
    static void checkName(String name) {
        if (isUndecodable(name)) {
            throw new IllegalArgumentException(refusal(name));
        }
    }

    /** Adds the option to the reason why a line was refused, if an undecodable byte may be the cause. */
    static IllegalArgumentException explained(IllegalArgumentException refused, String line) {
        boolean lacksAdvice = isUndecodable(line) && !refused.getMessage().contains(ADVICE);
        return lacksAdvice ? new IllegalArgumentException(refused.getMessage() + ADVICE, refused) : refused;
    }

    static boolean startsWith(byte[] line, int from, int to, byte[] prefix) {
        return to - from >= prefix.length && Arrays.equals(line, from, from + prefix.length, prefix, 0, prefix.length);
    }

    private static String escaped(ByteBuffer bytes, Charset charset) {
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer text = CharBuffer.allocate(bytes.remaining() * (int) Math.ceil(decoder.maxCharsPerByte()));
        for (CoderResult result = decoder.decode(bytes, text, true); result.isError(); result = decoder.decode(bytes, text, true)) {
            text.put((char) (ESCAPE + Byte.toUnsignedInt(bytes.get())));
        }
        return text.flip().toString();
    }

    private static String withDegrees(String escaped) {
        return ESCAPED.matcher(DEGREE.matcher(escaped).replaceAll("\u00b0")).replaceAll(String.valueOf(Texts.UNDECODABLE));
    }
}
