package sensornet.cli.setup;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import sensornet.base.host.Terminal;

/** Handles setup's console input and output, and repeats a question if the answer is invalid. */
final class Prompter {
    private static final int MAX_TRIES = 20;
    private static final int MAX_INPUT = 256 * 1024;

    /** Validates an answer and converts it to a value. */
    @FunctionalInterface
    interface Parser<T> {
        /** @throws IllegalArgumentException if the answer is invalid; the user sees the message and is asked again */
        T parse(String answer) throws IOException;
    }

    private final InputStream in;
    private final PrintStream out;
    private final boolean asks;

    /** @param asks false to show no questions and use the default answer for each */
    Prompter(InputStream in, PrintStream out, boolean asks) {
        this.in = in;
        this.out = out;
        this.asks = asks;
    }

    boolean asks() {
        return asks;
    }

    /**
     * Returns whether a person is answering at a terminal. Ask any newly added question only in that case, so that answers piped in by
     * existing scripts still match their questions.
     */
    boolean isOnTerminal() {
        return asks && in == System.in && Terminal.isInteractive();
    }

    void say(String line) {
        out.println(line.replaceAll("[\\p{Cc}&&[^\n]]", "?"));
    }

    /** @param byDefault the answer to use if the user just presses Enter */
    <T> T ask(String question, String byDefault, Parser<T> parser) throws IOException {
        if (!asks) {
            return parser.parse(byDefault);
        }
        for (int i = 0; i < MAX_TRIES; i++) {
            out.print(question + (byDefault.isEmpty() ? "" : " [" + byDefault + "]") + ": ");
            out.flush();
            String answer = line().orElseThrow(() -> new EOFException("the input ended before the last answer: run setup in a"
                    + " terminal, or give --yes and options")).strip();
            try {
                if (answer.chars().anyMatch(c -> Character.isISOControl(c) || c == '\ufffd')) {
                    throw new IllegalArgumentException("the answer contains an arrow key or an invalid character: type it again");
                }
                return parser.parse(answer.isEmpty() ? byDefault : answer);
            } catch (IllegalArgumentException e) {
                say("  " + e.getMessage());
            }
        }
        throw new IOException("no usable answer in " + MAX_TRIES + " tries: see peer setup --help");
    }

    boolean agrees(String question, boolean byDefault) throws IOException {
        return yesOrNo(question, byDefault ? "yes" : "no");
    }

    /** Asks a yes/no question with no default, so that a hasty Enter decides nothing. Without a terminal, the default is no. */
    boolean agreesExplicitly(String question) throws IOException {
        return yesOrNo(question, isOnTerminal() ? "" : "no");
    }

    private boolean yesOrNo(String question, String byDefault) throws IOException {
        return ask(question + " (yes/no)", byDefault, answer -> switch (answer.toLowerCase(Locale.ROOT)) {
            case "y", "yes" -> true;
            case "n", "no" -> false;
            default -> throw new IllegalArgumentException("type yes or no");
        });
    }

    /** Shows choices with the numbers that {@link #pick} reads. */
    <T> void list(String heading, List<T> choices, Function<T, String> label) {
        if (asks) {
            say("\n" + heading);
            for (int i = 0; i < choices.size(); i++) {
                say(String.format(Locale.ROOT, "%3d  %s", i + 1, label.apply(choices.get(i))));
            }
        }
    }

    static <T> T pick(String number, List<T> choices) {
        int n = number.matches("\\d{1,6}") ? Integer.parseInt(number) : 0;
        if (n < 1 || n > choices.size()) {
            throw new IllegalArgumentException(choices.isEmpty() ? "the list is empty" : "type a number from 1 to " + choices.size());
        }
        return choices.get(n - 1);
    }

    /** Returns the choices selected by a comma- or space-separated list of numbers. An empty answer selects nothing. */
    static <T> List<T> pickAll(String numbers, List<T> choices) {
        return Arrays.stream(numbers.split("[,\\s]+")).filter(n -> !n.isEmpty()).map(n -> pick(n, choices)).distinct().toList();
    }

    /**
     * Reads the join line, which may be wrapped over several lines. When questions are disabled, the input may be the entire output of the
     * first host's setup.
     */
    JoinLine joinLine() throws IOException {
        StringBuilder pasted = new StringBuilder();
        if (asks) {
            return ask("Paste the join line of the first host", "", answer -> JoinLine.parse(collect(pasted, answer)));
        }
        int read = 0;
        for (Optional<String> line = line(); line.isPresent() && read < MAX_INPUT; line = line()) {
            read += line.get().length() + 1;
            if ((!pasted.isEmpty() || line.get().contains(JoinLine.PREFIX)) && !line.get().isBlank()
                    && collect(pasted, line.get()).matches("(?s).*\\.\\p{XDigit}{8}.*")) {
                break;
            }
        }
        return JoinLine.parse(pasted.toString());
    }

    private static String collect(StringBuilder pasted, String line) {
        if (line.contains(JoinLine.PREFIX)) {
            pasted.setLength(0);
        }
        return pasted.append(line).toString();
    }

    private Optional<String> line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = in.read();
        for (; next >= 0 && next != '\n'; next = in.read()) {
            if (line.size() == MAX_INPUT) {
                throw new IOException("a line of the input is longer than " + MAX_INPUT / 1024 + " KiB: paste only what is asked for");
            }
            line.write(next);
        }
        return next < 0 && line.size() == 0 ? Optional.empty() : Optional.of(line.toString(StandardCharsets.UTF_8));
    }
}
