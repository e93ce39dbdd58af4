package sensornet.replication.store.logbook;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import sensornet.monitor.report.DailyCheck;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.EventId;
import sensornet.replication.logbook.EventText;
import sensornet.replication.logbook.IndexedLogbook;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.LogbookState;
import sensornet.replication.logbook.Roster;

/**
 * A logbook file with a seeded, untidy past: wrong clocks, events that a merge brings late, alarms that both sides have written, damage
 * and repairs. As a {@link Logbook} it has no index, and {@link #indexed} is the same file with one.
 */
public final class MadeUpPast implements Logbook {
    public static final long START = 1_800_000_000_000L;
    public static final long HOUR = 3_600_000;
    private static final List<String> ALARM_KINDS = List.of("alarm.raised", "alarm.cleared", "alarm.ack", "alarm.snooze", "alarm.reminder");
    private static final List<String> OTHER_KINDS = List.of("rule", "name", "calibration", "rule.later");

    public final Logbook indexed;
    private final Path directory;
    private final Random random;
    private final LogbookState state = new LogbookState();
    private final List<LogbookEvent> late = new ArrayList<>();
    private long count;

    public MadeUpPast(Path parent, Random random) throws IOException {
        this.directory = Files.createTempDirectory(parent, "peer");
        this.random = random;
        indexed = new IndexedLogbook(this, new LogbookIndex(directory, random.nextInt(4) == 0 ? 20 : LogbookIndex.MAX_LINES));
    }

    /** By a right clock. */
    public long now() {
        return START + count * HOUR;
    }

    public long someTime() {
        return START + random.nextLong(count + 1) * HOUR;
    }

    /** Appends some events. Now and then it also damages one of these, or takes a line out as a repair does. */
    public void goOn() throws IOException {
        Path file = directory.resolve(LogbookFile.NAME);
        List<LogbookEvent> arriving = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            arriving.addAll(late);
            late.clear();
        }
        boolean isClockUnset = random.nextInt(6) == 0;
        for (int i = random.nextInt(400); i >= 0; i--) {
            LogbookEvent event = state.next(new EventId(1, ++count), isClockUnset ? count : clock(), "attic", "ann|" + i % 3, edit());
            state.add(event);
            (random.nextInt(8) == 0 ? late : arriving).add(event);
        }
        List<String> lines = new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of(line(LogbookLines.HEADER)));
        if (lines.size() > 1 && random.nextInt(3) == 0) {
            lines.remove(1 + random.nextInt(lines.size() - 1));
            lines.removeIf(line -> line.startsWith("x"));
        }
        arriving.forEach(event -> lines.add((random.nextInt(800) == 0 ? "x" : "") + line(EventText.encode(event))));
        Files.writeString(file, String.join("\n", lines) + "\n");
    }

    private static String line(String text) {
        return new String(LogbookLines.line(text), StandardCharsets.ISO_8859_1).strip();
    }

    private long clock() {
        return switch (random.nextInt(12)) {
            case 0 -> random.nextInt(2);
            case 1 -> now() + random.nextInt(2_000) * HOUR;
            case 2 -> someTime();
            default -> now();
        };
    }

    private Edit edit() {
        int choice = random.nextInt(10);
        String kind = choice < 4 ? ALARM_KINDS.get(random.nextInt(ALARM_KINDS.size()))
                : choice == 4 ? OTHER_KINDS.get(random.nextInt(OTHER_KINDS.size())) : "notify.dark";
        String key = "k" + random.nextInt(4);
        return choice == 9 ? new DailyCheck(clock(), key).edit() : random.nextInt(6) == 0 ? Edit.remove(kind, key)
                : new Edit(random.nextInt(20) == 0 ? Edit.Action.REMOVE : Edit.Action.PUT, kind, key, choice < 4 ? alarm() : Map.of());
    }

    /** Mostly a recent one, and at times one of long ago. */
    private Map<String, String> alarm() {
        long number = random.nextInt(15) == 0 ? random.nextLong(count / 10 + 1) : count / 10 + random.nextInt(3);
        Map<String, String> fields = new HashMap<>(Map.of("alarm", "a" + number, "sensor", "s" + number % 3, "rule", "* above 5",
                "type", List.of("limit", "limit", "silent", "of-a-later-release").get(random.nextInt(4)), "comment", "seen " + count));
        fields.putAll(Map.of("since", "" + clock(), "from", "" + clock(), "time", "" + clock(), "lasted", "" + random.nextInt(200) * HOUR,
                "worst", "" + random.nextInt(9), "recovered", "" + random.nextBoolean(), Edit.SUMMARY, "It is warm, " + count));
        return fields;
    }

    @Override
    public void history(Predicate<LogbookEvent> reader) {
        try {
            LogbookScan.of(directory, reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<LogbookEvent> get(String kind, String key) {
        return state.get(kind, key);
    }

    /** Also those that have not reached the file. */
    @Override
    public List<LogbookEvent> all(String kind) {
        return state.all(kind);
    }

    @Override
    public Roster roster() {
        return Roster.outside("attic");
    }

    @Override
    public void addListener(Listener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<LogbookEvent> append(String author, List<Edit> edits, Consumer<Outcome> done) {
        throw new UnsupportedOperationException();
    }
}
