package sensornet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SingleQuotesTest {
    private static List<String> typed(String line) {
        return SingleQuotes.join(List.of(line.split(" ")));
    }

    @Test
    void singleQuotedWordsAreJoinedIntoOneArgument() {
        assertEquals(List.of("alarm", "add", "Freezer above -15 for 10s"), typed("alarm add 'Freezer above -15 for 10s'"));
        assertEquals(List.of("note", "*", "Bob's door", ""), typed("note '*' 'Bob's door' ''"));
        assertEquals(List.of("--sensor=a=exec:type x", "--fsync"), typed("--sensor='a=exec:type x' --fsync"));
        assertEquals(List.of("\"Freezer 1\" above 3"), SingleQuotes.join(List.of("'Freezer 1", "above", "3'")));
    }

    @Test
    void apostrophesAndQuotesInsideAnArgumentAreLeftUnchanged() {
        for (List<String> words : List.of(List.of("Bob's", "students'"), List.of("'90s", "fridge"), List.of("'"),
                List.of("'Freezer 1' above 3", "students'"), List.of("follow:sub -t='a'"), List.of("'as quoted'"))) {
            assertEquals(words, SingleQuotes.join(words));
        }
    }

    @Test
    void randomSingleQuotedArgumentsSurviveSplittingAndJoining() {
        Random random = new Random(1);
        List<String> parts = List.of("a", "-15", "--to", "x=y", "*", "°C", "@f");
        for (int run = 0; run < 1_000; run++) {
            List<String> meant = Stream.generate(() -> random.ints(1 + random.nextInt(4), 0, parts.size()).mapToObj(parts::get)
                    .collect(Collectors.joining(" "))).limit(1 + random.nextInt(4)).toList();
            assertEquals(meant, typed(meant.stream().map(text -> text.contains(" ") || random.nextBoolean() ? "'" + text + "'" : text)
                    .collect(Collectors.joining(" "))));
        }
    }
}
