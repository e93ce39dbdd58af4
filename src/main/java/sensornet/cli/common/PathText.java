package sensornet.cli.common;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Turns text into a path, or into one line that says why it would not lead where the user means. */
public final class PathText {
    /** What Java makes of a letter that the locale does not have, such as the ö of /home/jörg with LC_ALL=C. Cron has such a locale. */
    private static final char LOST = '\uFFFD';
    private static final String LOCALE = " has characters that the current locale does not support: set LC_ALL=C.UTF-8";

    private PathText() {
    }

    /**
     * The path.
     *
     * @param shown the option with its value, for the message
     * @throws UsageException one line
     */
    public static Path of(String shown, String text) throws UsageException {
        return of(shown, text, System.getProperty("user.dir"));
    }

    /** @throws UsageException letters of the text were lost before Java got it */
    public static void checkLetters(String shown, String text) throws UsageException {
        if (text.indexOf(LOST) >= 0) {
            throw new UsageException(shown + LOCALE);
        }
    }

    /** @param here the current directory, as Java has read its name */
    static Path of(String shown, String text, String here) throws UsageException {
        if (text.equals("~") || text.startsWith("~/")) {
            throw new UsageException(shown + ": ~ was not expanded (only a shell does that, at the start of a word): use the full path");
        }
        checkLetters(shown, text);
        Path path;
        try {
            path = Path.of(text);
        } catch (InvalidPathException e) {
            throw new UsageException(shown + " is not a valid path: " + e.getReason());
        }
        // Java would go to another directory, /home/j??rg, and make it if it is not there.
        if (!path.isAbsolute() && here.indexOf(LOST) >= 0) {
            throw new UsageException(shown + " is relative to the current directory, whose name" + LOCALE);
        }
        return path;
    }
}
