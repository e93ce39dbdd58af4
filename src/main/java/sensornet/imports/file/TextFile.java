package sensornet.imports.file;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a text file and detects its encoding. UTF-16 and UTF-32 are detected from the first bytes. Otherwise each line is decoded as UTF-8
 * if it is valid, or else as Windows-1252. The choice is per line because the only non-ASCII character, such as a degree sign, may come
 * late, and concatenated files may use both encodings.
 */
final class TextFile {
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final int HEAD = 512;
    private static final int SAMPLE_LINES = 1_000;
    private static final int SAMPLE_CHARS = 512 << 10;

    /** Opens a new stream at the start of the file. */
    @FunctionalInterface
    interface Opener {
        InputStream open() throws IOException;
    }

    /** Supplies one line per call, and null at the end of the input. */
    @FunctionalInterface
    interface LineSource {
        String next() throws IOException;
    }

    private final Opener opener;
    /** The charset used for reading. ISO 8859-1 passes the raw bytes through, for {@link #decode} to interpret. */
    private final Charset charset;
    private boolean sawWindows;

    TextFile(Opener opener) throws IOException {
        this.opener = opener;
        try (InputStream in = opener.open()) {
            charset = charsetOf(in.readNBytes(HEAD));
        }
    }

    private static Charset charsetOf(byte[] head) throws UnreadableFile {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        if (text.startsWith("\u00ff\u00fe\0\0") || text.startsWith("\0\0\u00fe\u00ff")) {
            return Charset.forName("UTF-32");
        }
        // Without a byte order mark, detect UTF-16 by its Latin letters and digits, in which every second byte is zero.
        int evenZeros = zerosInEverySecondByte(head, 0);
        int oddZeros = zerosInEverySecondByte(head, 1);
        int many = head.length / 4;
        int few = head.length / 32;
        if (text.startsWith("\u00ff\u00fe") || (oddZeros > many && evenZeros <= few)) {
            return StandardCharsets.UTF_16LE;
        }
        if (text.startsWith("\u00fe\u00ff") || (evenZeros > many && oddZeros <= few)) {
            return StandardCharsets.UTF_16BE;
        }
        long controls = text.chars().filter(c -> c > 0 && c < '\t').count();
        boolean hasOnlyZeros = head.length > 0 && evenZeros + oddZeros == head.length;
        if (controls > 2 || hasOnlyZeros) {
            throw new UnreadableFile("it is not a text file: export it as CSV or XLSX with the logger's own program");
        }
        return StandardCharsets.ISO_8859_1;
    }

    private static int zerosInEverySecondByte(byte[] head, int first) {
        int zeros = 0;
        for (int i = first; i < head.length; i += 2) {
            zeros += head[i] == 0 ? 1 : 0;
        }
        return zeros;
    }

    /** Returns the name of the detected encoding, which may change until all lines have been read. */
    String encoding() {
        if (charset.equals(StandardCharsets.ISO_8859_1)) {
            return sawWindows ? "Windows-1252" : "UTF-8";
        }
        return charset.name().replaceAll("[LB]E$", "");
    }

    Cursor open() throws IOException {
        return new Cursor(new InputStreamReader(opener.open(), charset));
    }

    /** Returns the first lines of the file, for format detection. */
    List<String> sample() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Cursor cursor = open()) {
            int chars = 0;
            for (String line = cursor.next(); line != null && lines.size() < SAMPLE_LINES && chars < SAMPLE_CHARS; line = cursor.next()) {
                lines.add(line);
                chars += line.length();
            }
        }
        return lines;
    }

    /** Decodes characters from {@link Cursor#read}. Removes byte order marks, and the NULs that a power failure leaves on an SD card. */
    String decode(String raw) {
        boolean isPlain = true;
        for (int i = 0; i < raw.length() && isPlain; i++) {
            isPlain = isPlain(raw.charAt(i));
        }
        if (isPlain) {
            return raw;
        }
        String text = raw;
        if (charset.equals(StandardCharsets.ISO_8859_1)) {
            byte[] bytes = raw.replace("\u00ef\u00bb\u00bf", "").getBytes(StandardCharsets.ISO_8859_1);
            try {
                text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            } catch (CharacterCodingException e) {
                sawWindows = true;
                text = new String(bytes, WINDOWS);
            }
        }
        return text.replace("\ufeff", "").replace("\0", "").replace("\u001a", "");
    }

    private static boolean isPlain(char c) {
        return c < 0x80 && c != 0 && c != 0x1a;
    }

    /** Reads the file once from its start, by line or by character. */
    final class Cursor implements LineSource, Closeable {
        private final Reader in;
        private final char[] buffer = new char[32 << 10];
        private int at;
        private int end;
        private long number;

        private Cursor(Reader in) {
            this.in = in;
        }

        private boolean fill() throws IOException {
            if (at == end) {
                at = 0;
                end = Math.max(0, in.read(buffer));
            }
            return at < end;
        }

        /** The next character, not decoded; -1 at the end. */
        int read() throws IOException {
            return fill() ? buffer[at++] : -1;
        }

        @Override
        public String next() throws IOException {
            if (!fill()) {
                return null;
            }
            number++;
            String line = "";
            boolean isPlain = true;
            do {
                int to = at;
                for (; to < end; to++) {
                    char c = buffer[to];
                    if (c < ' ' || c >= 0x80) {
                        if (c == '\n' || c == '\r') {
                            break;
                        }
                        isPlain &= isPlain(c);
                    }
                }
                line = line.concat(new String(buffer, at, to - at));
                at = to;
                if (line.length() > FileLimits.LINE) {
                    throw FileLimits.longLine(number);
                }
            } while (at == end && fill());
            if (read() == '\r' && fill() && buffer[at] == '\n') {
                at++;
            }
            return isPlain ? line : decode(line);
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
