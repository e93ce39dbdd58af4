package sensornet.cli;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Whatever cmd.exe passes on, joining it changes nothing but quotes and blanks. */
public final class QuotesFuzz {
    private QuotesFuzz() {
    }

    public static void fuzzerTestOneInput(byte[] input) {
        List<String> words = List.of(new String(input, StandardCharsets.ISO_8859_1).split("\n", -1));
        if (!bare(words).equals(bare(SingleQuotes.join(words)))) {
            throw new AssertionError(words + " becomes " + SingleQuotes.join(words));
        }
    }

    private static String bare(List<String> words) {
        return String.join("", words).replaceAll("['\" ]", "");
    }

    public static List<byte[]> seeds() {
        return List.of("add\n'Freezer 1\nabove\n3'\n--to='a\nb'\n''".getBytes(StandardCharsets.ISO_8859_1));
    }
}
