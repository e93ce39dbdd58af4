package sensornet.base.host;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import sensornet.base.Internal;

/** What the terminal on standard output can show. A console of Windows has a code page, such as 850, and takes UTF-8 for garbage. */
@Internal
public final class Terminal {
    private Terminal() {
    }

    /** The terminal's encoding. Files and pipes get UTF-8, and so does a terminal without a locale. */
    public static Charset charset() {
        String named = System.getProperty("sun.stdout.encoding"); // Java 17 sets it for a terminal, even if the input is a file
        Console console = System.console();
        Charset found = StandardCharsets.UTF_8;
        if (named == null && console != null && isSureOfConsole()) {
            found = console.charset();
        } else if (named != null && Charset.isSupported(named)) {
            found = Charset.forName(named);
        }
        return found.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : found;
    }

    /** Whether a person types the input and reads the output. */
    public static boolean isInteractive() {
        return System.console() != null && isSureOfConsole();
    }

    /** Whether a person reads the output, wherever the input comes from. The launcher sets the property, since it passes the lines on. */
    public static boolean showsOutput() {
        if (Boolean.getBoolean("sensornet.terminal") || isInteractive()) {
            return true;
        }
        try {
            return Path.of("/dev/stdout").toRealPath().toString().matches("/dev/(pts/|tty).*");
        } catch (IOException e) {
            return false; // a pipe, or a system that does not tell
        }
    }

    /** Java 22 to 24 have a console even if the output goes to a file, which must not be recoded. */
    private static boolean isSureOfConsole() {
        int java = Runtime.version().feature();
        return java < 22 || java > 24 || !Objects.equals(System.getProperty("stdout.encoding"), System.getProperty("native.encoding"));
    }

    /** A piece of UTF-8 text as the terminal needs it. If it ends inside a character, {@code rest} is read until it does not. */
    public static byte[] recoded(byte[] piece, InputStream rest) throws IOException {
        if (charset().equals(StandardCharsets.UTF_8)) {
            return piece;
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.writeBytes(piece);
        for (int more = 0; more < 3 && whole.toString(StandardCharsets.UTF_8).endsWith("\uFFFD"); more++) {
            whole.writeBytes(rest.readNBytes(1));
        }
        return whole.toString(StandardCharsets.UTF_8).getBytes(charset());
    }

    /** Whether it obeys escape sequences. Windows Terminal does, and the classic console prints them. */
    public static boolean takesEscapes() {
        return System.console() != null && (File.separatorChar == '/' || System.getenv("WT_SESSION") != null);
    }
}
