package sensornet.cli;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.base.Internal;
import sensornet.base.text.Passwords;
import sensornet.notify.channel.NotificationService;

/**
 * Keeps passwords out of usage errors. A space or a comma can cut a password into pieces, and a piece that a message quotes looks
 * like any word. So the secrets are looked for in all that the user gave, where they are still whole.
 */
@Internal
public final class Secrets {
    /** The first group of each is secret. */
    private static final List<Pattern> PLACES = Stream.of(
            "://[^:/@\\s]{0,200}+(?:@[^:/@\\s]{1,200}+)?:(?!\\d{1,5}/)(.{1,200}?)(?<! )@", // the password in a URL
            "^--(?:notify|ping)[ =](?!\\S*" + NotificationService.anyCommandPrefix() + ")\\S+ (.+)") // what a space has cut off
            .map(Pattern::compile).toList();

    private Secrets() {
    }

    /** The message without any piece of a secret that the arguments, their files or the options in the environment hold. */
    public static String hide(String message, List<String> args, Map<String, String> environment) {
        Stream<String> variables = environment.entrySet().stream().filter(e -> e.getKey().startsWith("PEER_")).map(Map.Entry::getValue);
        return Passwords.remove(Stream.concat(Stream.of(String.join(" ", words(args)).split(" (?=--)")), variables)
                .flatMap(Secrets::in), message);
    }

    private static Stream<String> in(String text) {
        Stream<String> placed = PLACES.stream().flatMap(place -> place.matcher(text).results()).map(found -> found.group(1));
        return Stream.concat(Stream.concat(Passwords.in(text), NotificationService.secretsIn(text)), placed);
    }

    private static List<String> words(List<String> args) {
        List<String> words = new ArrayList<>();
        for (String arg : args) {
            if (ArgumentFile.isFile(arg)) {
                words.add("--"); // no value reaches into a file, or out of it
                words.addAll(wordsOf(arg.substring(1)));
                words.add("--");
            } else {
                words.add(arg);
            }
        }
        return words;
    }

    /** None of a pipe: it has been read, and a second reader would wait. */
    private static List<String> wordsOf(String file) {
        try {
            return new File(file).isFile() ? ArgumentFile.read(file).stream().map(ArgumentFile.Word::text).toList() : List.of();
        } catch (UsageException e) {
            return List.of(); // the message is about this file then, and quotes nothing of it
        }
    }
}
