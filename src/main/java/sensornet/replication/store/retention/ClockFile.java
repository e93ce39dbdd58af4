package sensornet.replication.store.retention;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import sensornet.replication.store.disk.Bytes;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.SideFile;
import sensornet.replication.store.journal.JournalLine;
import sensornet.replication.store.journal.LineScanner;

/**
 * The state that {@link TrustedClock} keeps across restarts: one line of numbers with a checksum. Times are milliseconds since 1970.
 *
 * @param trusted the last trusted time, plus the peer's running time since then
 * @param candidate the wall clock's time when it became suspect, plus the peer's running time since then
 * @param doubtedMs how long the peer has run with a suspect clock, or a negative value if the clock is not suspect
 * @param arrivals checkpoints of when entries reached this host, oldest first
 */
record ClockFile(long trusted, long candidate, long doubtedMs, List<Arrival> arrivals) {
    static final String NAME = "trusted-time";
    private static final int FIXED = 3;
    private static final int PER_ARRIVAL = 3;

    /** Records that the entries up to {@code seq} had arrived by {@code time}. The running hash detects whether they changed since. */
    record Arrival(long time, long seq, long hash) {
    }

    /** Returns the saved state, or empty if the file is missing or damaged. */
    static Optional<ClockFile> read(Disk disk) throws IOException {
        return numbers(disk, NAME).flatMap(ClockFile::of);
    }

    /** Reads a file that has one line of numbers with a checksum. Returns empty if it is missing or damaged. */
    static Optional<long[]> numbers(Disk disk, String name) throws IOException {
        if (!disk.exists(name)) {
            return Optional.empty();
        }
        try (DiskFile file = disk.open(name).salvaged()) {
            LineScanner line = new LineScanner(file, 0);
            if (!line.next() || line.to - line.from <= JournalLine.CHECKSUM) {
                return Optional.empty();
            }
            int text = line.from + JournalLine.CHECKSUM;
            Bytes expected = new Bytes(256);
            JournalLine.seal(expected, line.buf, text, line.to);
            boolean isIntact = Arrays.equals(expected.buf, 0, expected.size - 1, line.buf, line.from, line.to);
            return isIntact ? parse(new String(line.buf, text, line.to - text, StandardCharsets.US_ASCII)) : Optional.empty();
        }
    }

    private static Optional<long[]> parse(String text) {
        try {
            return Optional.of(Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray());
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Optional<ClockFile> of(long[] numbers) {
        if (numbers.length < FIXED || (numbers.length - FIXED) % PER_ARRIVAL != 0) {
            return Optional.empty();
        }
        List<Arrival> arrivals = new ArrayList<>();
        for (int i = FIXED; i < numbers.length; i += PER_ARRIVAL) {
            arrivals.add(new Arrival(numbers[i], numbers[i + 1], numbers[i + 2]));
        }
        return Optional.of(new ClockFile(numbers[0], numbers[1], numbers[2], arrivals));
    }

    void write(Disk disk) throws IOException {
        StringBuilder text = new StringBuilder(trusted + " " + candidate + " " + doubtedMs);
        arrivals.forEach(each -> text.append(' ').append(each.time()).append(' ').append(each.seq()).append(' ').append(each.hash()));
        write(disk, NAME, text.toString());
    }

    /** Replaces such a file atomically, and syncs it to disk. */
    static void write(Disk disk, String name, String numbers) throws IOException {
        byte[] bytes = numbers.getBytes(StandardCharsets.US_ASCII);
        try (SideFile file = new SideFile(disk, name)) {
            JournalLine.seal(file.buffer(), bytes, 0, bytes.length);
            file.finish();
        }
    }
}
