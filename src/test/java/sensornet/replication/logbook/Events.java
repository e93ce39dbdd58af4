package sensornet.replication.logbook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Made-up events for tests. */
public final class Events {
    private static final int[] ODD = {0, '\n', '\r', 0x1b, ' ', '%', '+', ',', '|', '=', ';', '-', '"', '\\', 0x7f, 0x9b, 'é', '語',
        0x202e, 0x1f321, 0xfffd, 'a'};

    private Events() {
    }

    /** The nth event of an origin that opens an alarm and closes it, again and again. */
    public static LogbookEvent churn(long origin, long n) {
        String key = "freezer-" + (n + 1) / 2;
        boolean opens = n % 2 == 1;
        return new LogbookEvent(new EventId(origin, n), n, 1_700_000_000_000L + n, "attic", "",
                opens ? List.of() : List.of(new EventId(origin, n - 1)),
                opens ? Edit.put("example", key, Map.of(Edit.SUMMARY, key + " is at -12.5 °C")) : Edit.remove("example", key));
    }

    public static List<String> churnTexts(long origin, long first, long last) {
        List<String> texts = new ArrayList<>();
        for (long n = first; n <= last; n++) {
            texts.add(EventText.encode(churn(origin, n)));
        }
        return texts;
    }

    /** With all the characters that mean something in a file, on the wire or on a terminal. */
    public static LogbookEvent odd(Random random) {
        Map<String, String> fields = new HashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            fields.put("f" + i, oddText(random));
        }
        Edit edit = new Edit(Edit.Action.values()[random.nextInt(3)], "later.kind", oddText(random), fields);
        List<EventId> replaces = random.longs(random.nextInt(3)).mapToObj(origin -> new EventId(origin, 7)).toList();
        return new LogbookEvent(new EventId(random.nextLong(), 1 + random.nextInt(9)), 1, 0, "p", oddText(random), replaces, edit);
    }

    private static String oddText(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(12), 0, ODD.length).forEach(i -> text.appendCodePoint(ODD[i]));
        return text.toString();
    }
}
