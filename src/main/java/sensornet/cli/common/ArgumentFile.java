package sensornet.cli.common;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads a file with options, {@code @FILE}: words as on the command line, with quotes around blanks and comments after #. Such a file
 * can name others. Remembers where each word stands, so that a message can say it.
 */
public final class ArgumentFile {

    /** @param place file and line, such as {@code @lan.args:3} */
    record Word(String text, String place) {
    }

    private ArgumentFile() {
    }

    /**
     * All words of the file.
     *
     * @throws UsageException it cannot be read
     */
    static List<Word> read(String name) throws UsageException {
        List<Word> words = new ArrayList<>();
        read(name, "", words, new HashSet<>());
        return words;
    }

    private static void read(String name, String from, List<Word> words, Set<String> seen) throws UsageException {
        if (!seen.add(name)) {
            return; // files that name each other
        }
        Path file = PathText.of("the argument file " + name + from, name);
        // Windows' editors put a byte order mark in front.
        try (InputStream bytes = BOMInputStream.builder().setPath(file).get();
             BufferedReader reader = new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8.newDecoder()))) {
            String line = reader.readLine();
            for (int number = 1; line != null; number++) {
                String place = "@" + name + ":" + number;
                for (String word : words(line, place)) {
                    if (isFile(word)) {
                        read(word.substring(1), " (" + place + ")", words, seen);
                    } else {
                        words.add(new Word(unescaped(word), place));
                    }
                }
                line = reader.readLine();
            }
        } catch (MalformedInputException e) {
            throw new UsageException("the argument file " + name + from + " is not UTF-8 text");
        } catch (IOException e) {
            throw new UsageException("the argument file " + name + from + " cannot be read: is the name right?");
        }
    }

    /**
     * The words of a line. As in a shell, a # begins a comment only where a word could begin, and quotes may stand anywhere in a word:
     * {@code --sensor="exec:./read.sh a"}. In quotes, a backslash counts only before a quote or another backslash, so that patterns
     * and Windows' paths stay as they are.
     */
    public static List<String> words(String line, String place) throws UsageException {
        List<String> words = new ArrayList<>();
        StringBuilder word = null; // null between words
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0) {
                if (c == quote) {
                    quote = 0;
                } else {
                    boolean escapes = c == '\\' && i + 1 < line.length() && (line.charAt(i + 1) == quote || line.charAt(i + 1) == '\\');
                    word.append(escapes ? line.charAt(++i) : c);
                }
            } else if (c <= ' ') {
                if (word != null) {
                    words.add(word.toString());
                }
                word = null;
            } else if (c == '#' && word == null) {
                break;
            } else {
                word = word == null ? new StringBuilder() : word;
                if (c == '"' || c == '\'') {
                    quote = c;
                } else {
                    word.append(c);
                }
            }
        }
        if (quote != 0) {
            throw new UsageException("the argument file has an opening " + quote + " that is not closed on the same line (" + place + ")");
        }
        if (word != null) {
            words.add(word.toString());
        }
        return words;
    }

    /** Whether an argument names a file of arguments. */
    static boolean isFile(String argument) {
        return argument.length() > 1 && argument.startsWith("@") && !argument.startsWith("@@");
    }

    /** An argument that begins with @ and names no file is written with two. */
    static String unescaped(String argument) {
        return argument.startsWith("@@") ? argument.substring(1) : argument;
    }
}
