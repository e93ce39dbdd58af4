package sensornet.cli.common;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.base.text.Passwords;
import sensornet.monitor.notify.channel.NotificationService;

/**
 * Keeps passwords out of usage errors. Parsing can split a password at a space or comma, and a fragment quoted in an error looks like any
 * other word. This class therefore finds the secrets in the user's complete input, where they are still whole.
 */
public final class Secrets {
    /** The patterns that locate secrets. The first capture group of each is the secret. */
    private static final List<Pattern> PATTERNS = Stream.of(
            "://[^:/@\\s]{0,200}+(?:@[^:/@\\s]{1,200}+)?:(?!\\d{1,5}/)(.{1,200}?)(?<! )@", // the password in a URL
            "^--(?:notify|ping)[ =](?!\\S*" + NotificationService.anyCommandPrefix() + ")\\S+ (.+)") // the rest of a split value
            .map(Pattern::compile).toList();

    private Secrets() {
    }

    /** Returns the message without any fragment of a secret from the arguments, argument files or {@code PEER_} variables. */
    public static String hide(String message, List<String> args, Map<String, String> environment) {
        Stream<String> variables = environment.entrySet().stream().filter(e -> e.getKey().startsWith("PEER_")).map(Map.Entry::getValue);
        return Passwords.remove(Stream.concat(Stream.of(String.join(" ", words(args)).split(" (?=--)")), variables)
                .flatMap(Secrets::findSecrets), message);
    }

    private static Stream<String> findSecrets(String text) {
        Stream<String> matched = PATTERNS.stream().flatMap(pattern -> pattern.matcher(text).results()).map(found -> found.group(1));
        return Stream.concat(Stream.concat(Passwords.in(text), NotificationService.secretsIn(text)), matched);
    }

    private static List<String> words(List<String> args) {
        List<String> words = new ArrayList<>();
        for (String arg : args) {
            if (ArgumentFile.isFile(arg)) {
                words.add("--"); // The separators keep an option's value from crossing the file's start or end.
                words.addAll(wordsOf(arg.substring(1)));
                words.add("--");
            } else {
                words.add(arg);
            }
        }
        return words;
    }

    /** Returns an argument file's words. Skips a pipe, which has already been read and would block a second reader. */
    private static List<String> wordsOf(String file) {
        try {
            return new File(file).isFile() ? ArgumentFile.read(file).stream().map(ArgumentFile.Word::text).toList() : List.of();
        } catch (UsageException e) {
            return List.of(); // The usage error then concerns this file, and quotes none of its content.
        }
    }
}
