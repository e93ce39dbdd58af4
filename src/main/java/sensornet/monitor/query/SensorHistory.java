package sensornet.monitor.query;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Threads;
import sensornet.base.file.FileChanges;
import sensornet.base.file.LiveFiles;
import sensornet.domain.series.Extent;
import sensornet.domain.series.Totals;
import sensornet.domain.series.ValidityPeriod;
import sensornet.feed.RecordFeed;
import sensornet.feed.RowMask;
import sensornet.replication.csvfile.CheckedFile;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvName;

/**
 * The history of every sensor of a data directory, by time. A thread of low priority keeps the indexes near the ends of
 * the CSV files; a question reads the rest itself. Any thread may ask. Questions about the same sensor wait for each
 * other.
 */
public final class SensorHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SensorHistory.class);
    /** The ending of an index, which is beside its CSV file. */
    static final String SUFFIX = ".times";
    private static final int LOCKS = 64;
    private static final long LOOK_EVERY_MS = 5_000;
    /** With fewer new rows than these, a look is put off, for two minutes at most. */
    private static final int FEW_ROWS = 1_000;
    private static final long PUT_OFF_MS = 10_000;
    private static final int MOST_PUT_OFF = 12;
    private static final long AT_ONCE_NANOS = 50_000_000;
    /** After each piece of work the thread rests this many times as long, so it takes at most two percent of a processor. */
    private static final int REST = 50;
    /** Rows whose numbers are this close were recorded at about the same time. */
    private static final int SAME_TIME_ROWS = 10_000;
    /** A row's date is confirmed if the row that comes this many rows later in its file is dated within {@link #CONFIRMING_MS} of it. */
    private static final int CONFIRMING_ROWS = 3;
    private static final long CONFIRMING_MS = 183 * 86_400_000L;

    /**
     * @param from milliseconds since 1970; null: from the first reading on
     * @param to the same, exclusive; null: up to the last reading
     * @param quantity name of a column; null: the first one in which the sensor has values
     */
    public record Question(String sensor, String quantity, Long from, Long to, int points) {
    }

    /** The sensor has no such column. */
    public static final class NoSuchQuantity extends IOException {
        private static final long serialVersionUID = 1;

        NoSuchQuantity(String quantity, Iterable<String> known) {
            super("there is no quantity " + quantity + ": the sensor has " + String.join(", ", known));
        }
    }

    /** The index is not ready, because the record is long and new to this peer. */
    public static final class NotReady extends IOException {
        private static final long serialVersionUID = 1;

        NotReady(long done, long size) {
            super("the index of this sensor is being built (" + 100 * done / size + " % done)");
        }
    }

    /** Takes the answer, part by part. */
    @FunctionalInterface
    public interface Sink {
        /**
         * @param time when the part begins, in milliseconds since 1970
         * @param count how many values there are; if 0, the others are not numbers, and have no meaning
         * @param mean not a number if the sum is too large for one
         */
        void part(long time, long count, double mean, double least, double greatest);
    }

    private final Path directory;
    private final Function<String, RowMask> masks;
    private final Object[] locks = new Object[LOCKS];
    /** How long each file was when its index was last extended. Used only by the thread. */
    private final Map<String, Long> lengths = new HashMap<>();
    private volatile Thread thread;

    /**
     * @param directory of the peer's data
     * @param masks for each sensor, the rows that no answer includes
     */
    public SensorHistory(Path directory, Function<String, RowMask> masks) {
        this.masks = masks;
        this.directory = directory;
        for (int i = 0; i < LOCKS; i++) {
            locks[i] = new Object();
        }
    }

    /**
     * Begins to keep the indexes up to date.
     *
     * @param feed tells when the files have changed, so that an idle peer does not look at them; null to look every few seconds
     */
    public void start(RecordFeed feed) {
        thread = Threads.start("history", () -> keepUp(feed));
        thread.setPriority(Thread.MIN_PRIORITY);
    }

    @Override
    public void close() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    /**
     * Answers a question for the rows of a selection, whatever sensor the question names. An answer has {@code points} parts, or fewer if
     * they would be shorter than a millisecond. It is empty if the question has no times and there are no readings to take them from.
     *
     * @param waitMs how long to work on an index that is not ready
     * @throws NoSuchFileException the sensor has no readings
     * @throws NoSuchQuantity see there
     * @throws NotReady see there
     */
    public void ask(Question question, Selection selection, long waitMs, Sink sink) throws IOException {
        long deadline = System.nanoTime() + waitMs * 1_000_000; // also of those that wait for another question
        boolean isWhole = question.quantity() != null && question.from() != null && question.to() != null;
        List<Search.Extent> extents = isWhole ? List.of()
                : withEach(selection, deadline, id -> (csv, index) -> new Search(csv, index).extent());
        String quantity = question.quantity() == null ? extents.get(0).quantity() : question.quantity();
        List<String> known = withEach(selection, deadline, id -> (csv, index) -> csv.quantities).stream()
                .flatMap(List::stream).distinct().toList();
        if (question.quantity() != null && !known.contains(quantity) && selection.computed().noneMatch(quantity::equals)) {
            throw new NoSuchQuantity(quantity, known);
        }
        long from = question.from() == null ? extents.stream().mapToLong(Search.Extent::earliest).min().orElseThrow() : question.from();
        long to = question.to() == null ? extents.stream().mapToLong(Search.Extent::latest).max().orElseThrow() + 1 : question.to();
        if (from < to) {
            int points = (int) Math.min(question.points(), to - from); // a single reading has one time, and not a hundred equal ones
            askAll(selection, Set.of(quantity), from, to, points, deadline).values().forEach(parts -> parts.accept(sink));
        }
    }

    /** @throws NoSuchFileException none of the ids has readings */
    private <T> List<T> withEach(Selection selection, long deadline, Function<String, Work<T>> work) throws IOException {
        List<T> results = new ArrayList<>();
        for (String id : selection.ids()) {
            try {
                results.add(withWhole(id, deadline, work.apply(id)));
            } catch (NoSuchFileException e) {
                LOG.trace("{} has a name and no readings", id); // they have expired
            }
        }
        if (results.isEmpty()) {
            throw new NoSuchFileException(directory.resolve(CsvName.of(selection.ids().get(0))).toString());
        }
        return results;
    }

    private static void tell(Buckets answer, Sink sink) {
        for (int i = 0; i < answer.size(); i++) {
            Summary s = answer.get(i);
            sink.part(answer.start(i), s.count, s.mean(), s.least, s.greatest);
        }
    }

    /**
     * Answers for several quantities of a selection, which costs little more than for one.
     *
     * @param quantities those that the sensor does not have are left out
     * @param from milliseconds since 1970
     * @param to the same, exclusive; above {@code from}
     * @param deadline in {@link System#nanoTime}, for work on an index that is not ready
     * @return for each quantity what tells its parts
     * @throws NoSuchFileException the sensor has no readings
     * @throws NotReady see there
     */
    public Map<String, Consumer<Sink>> askAll(Selection selection, Set<String> quantities, long from, long to, int points, long deadline)
            throws IOException {
        Map<String, Buckets> merged = new LinkedHashMap<>();
        withEach(selection, deadline, id -> (csv, index) -> new Search(csv, index).answer(selection.only(id), quantities, from, to, points))
                .forEach(answers -> answers.forEach((quantity, parts) -> merged.merge(quantity, parts, Buckets::add)));
        Map<String, Consumer<Sink>> lines = new LinkedHashMap<>();
        merged.forEach((quantity, parts) -> lines.put(quantity, sink -> tell(parts, sink)));
        return lines;
    }

    /**
     * The time of the earliest reading of a sensor, in milliseconds since 1970; {@link Long#MAX_VALUE} if there is none.
     *
     * @param least readings of an earlier time do not count: their clock was not set
     */
    public long earliest(String sensor, long least, long deadline) throws IOException {
        return withWhole(sensor, deadline, (csv, index) -> new Search(csv, index).earliest(least));
    }

    /**
     * By interval and quantity; none for a file that is too short for an index. No API, as {@link Totals} is none.
     *
     * @param edges at least two, rising: where each interval begins, and where the last one ends
     * @param lastSequence rows with a higher number are left out
     */
    public List<List<Totals>> totals(String sensor, List<String> quantities, long[] edges, long lastSequence, Heartbeat heartbeat)
            throws IOException {
        return isShort(sensor) ? List.of()
                : with(sensor, (csv, index) -> new IntervalSums(csv, quantities, edges, lastSequence).read(index, heartbeat));
    }

    /**
     * Reads the blocks with rows of that time, and makes nothing of them. It throws what a reader of these rows would meet halfway.
     *
     * @param from milliseconds since 1970
     * @param to the same, exclusive
     */
    public void check(String sensor, long from, long to, Heartbeat heartbeat) throws IOException {
        try (CsvBlocks csv = open(sensor)) {
            FileBlocks.visit(this, sensor, heartbeat, () -> block -> {
                if (block.latest() >= from && block.earliest() < to) {
                    heartbeat.beat();
                    csv.read(block.start(), block.length());
                }
            });
        }
    }

    /** Of the readings from {@code from} up to before {@code to}; empty if there are none. No API, as {@link Extent} is none. */
    public Optional<Extent> extent(String sensor, long from, long to, Heartbeat heartbeat) throws IOException {
        try {
            return FileBlocks.with(this, sensor, heartbeat, (csv, index) -> new ExtentSearch(csv, from, to).read(index));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the time up to which rows have expired, or {@link Long#MAX_VALUE} if no rows are left. That is the time of the row with the
     * lowest number, unless its date is impossible, or the other sensors that recorded then show that its clock was ahead. A few stray
     * rows with a wrong year are ignored too.
     */
    public long beginning(long now) throws IOException {
        NavigableMap<Long, Long> firstRows = new TreeMap<>();
        NavigableMap<Long, Long> confirmed = new TreeMap<>();
        boolean hasRows = false;
        for (String sensor : new CsvReadings(this).sensors()) {
            try (CsvBlocks csv = open(sensor, RowMask.NONE)) {
                csv.read(csv.headerLength, (int) Math.min(csv.buf.length, csv.size() - csv.headerLength));
                NavigableMap<Long, Long> rows = new TreeMap<>();
                csv.forEach(row -> rows.put(row.sequence(), row.time()));
                hasRows |= !rows.isEmpty();
                rows.values().removeIf(time -> time < ValidityPeriod.EARLIEST_MS || time > now);
                Optional.ofNullable(rows.firstEntry()).ifPresent(first -> firstRows.put(first.getKey(), first.getValue()));
                firstConfirmed(List.copyOf(rows.entrySet())).ifPresent(first -> confirmed.put(first.getKey(), first.getValue()));
            } catch (NoSuchFileException e) {
                LOG.trace("the last rows of {} have just expired", sensor);
            }
        }
        if (firstRows.isEmpty()) {
            return hasRows ? ValidityPeriod.EARLIEST_MS : Long.MAX_VALUE;
        }
        if (!confirmed.isEmpty()) {
            firstRows.values().removeIf(time -> Math.abs(time - confirmed.firstEntry().getValue()) > CONFIRMING_MS);
            firstRows.putAll(confirmed);
        }
        List<Long> times = firstRows.headMap(firstRows.firstKey() + SAME_TIME_ROWS).values().stream().sorted().toList();
        return Math.min(firstRows.firstEntry().getValue(), times.get((times.size() - 1) / 2));
    }

    /** @param rows the sequence number and time of each row, in the file's order */
    private static Optional<Map.Entry<Long, Long>> firstConfirmed(List<Map.Entry<Long, Long>> rows) {
        for (int i = 0; i + CONFIRMING_ROWS < rows.size(); i++) {
            if (Math.abs(rows.get(i + CONFIRMING_ROWS).getValue() - rows.get(i).getValue()) <= CONFIRMING_MS) {
                return Optional.of(rows.get(i));
            }
        }
        return Optional.empty();
    }

    /** The rows of that sensor which no answer includes. */
    public RowMask mask(String sensor) {
        return masks.apply(sensor);
    }

    /** The sensor's file without those rows. */
    CsvBlocks open(String sensor) throws IOException {
        return open(sensor, mask(sensor));
    }

    private CsvBlocks open(String sensor, RowMask mask) throws IOException {
        return new CsvBlocks(directory.resolve(CsvName.of(sensor)), row -> mask != RowMask.NONE && mask.hides(row.sequence(), row.time()));
    }

    Path directory() {
        return directory;
    }

    /**
     * Hands over the rows of the blocks that the visitor wants, in the order of the file. A short file is read whole, and gets no index.
     *
     * @throws NoSuchFileException the sensor has no readings
     * @throws NotReady see there
     */
    void visit(String sensor, long deadline, Search.Visitor visitor) throws IOException {
        visit(sensor, deadline, false, csv -> visitor);
    }

    /** @param withMasked whether masked rows come too. The index does not know them, so a file that has some is read whole */
    void visit(String sensor, long deadline, boolean withMasked, Function<CsvBlocks, Search.Visitor> visitors) throws IOException {
        try {
            if (!isShort(sensor) && (!withMasked || mask(sensor) == RowMask.NONE)) {
                withWhole(sensor, deadline, (csv, index) -> {
                    new Search(csv, index).visit(visitors.apply(csv));
                    return null;
                });
                return;
            }
            try (CsvBlocks csv = open(sensor, withMasked ? RowMask.NONE : mask(sensor))) {
                Search.Visitor visitor = visitors.apply(csv);
                Search.readFrom(csv, csv.headerLength, () -> csv.forEach(row -> visitor.row(csv.quantities, row)));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Works on the index until the deadline. True if {@link #visit} will find it ready. */
    boolean prepare(String sensor, long deadline) throws IOException {
        return isShort(sensor) || with(sensor, (csv, index) -> index.extend(deadline));
    }

    /** Opens the file, since only that tells one that is being rebuilt from a sensor without readings. */
    boolean isShort(String sensor) throws IOException {
        try (CheckedFile file = CheckedFile.open(directory.resolve(CsvName.of(sensor)))) {
            return file.size() < 2 * CsvBlocks.BLOCK;
        }
    }

    /** With an index that is up to date. */
    <T> T withWhole(String sensor, long deadline, Work<T> work) throws IOException {
        return with(sensor, (csv, index) -> {
            if (!index.extend(deadline)) {
                throw new NotReady(index.covered(), csv.size());
            }
            return work.on(csv, index);
        });
    }

    interface Work<T> {
        T on(CsvBlocks csv, BlockIndex index) throws IOException;
    }

    private <T> T with(String sensor, Work<T> work) throws IOException {
        Path file = directory.resolve(sensor + SUFFIX);
        synchronized (locks[Math.floorMod(sensor.hashCode(), LOCKS)]) {
            RowMask mask = mask(sensor);
            try (CsvBlocks csv = open(sensor, mask); BlockIndex index = new BlockIndex(file, csv, mask.version())) {
                return work.on(csv, index);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } catch (BlockIndex.Damaged e) {
                FileChanges.PATIENT.delete(file);
            }
            try (CsvBlocks csv = open(sensor, mask); BlockIndex index = new BlockIndex(file, csv, mask.version())) {
                return work.on(csv, index);
            }
        }
    }

    /** Waits for a change that is worth a look at every file. A few more rows are none: a question reads those itself. */
    private static boolean awaitNews(RecordFeed feed, long seen, long delivered) {
        try {
            feed.awaitChange(seen, Long.MAX_VALUE);
            for (int i = 0; i < MOST_PUT_OFF && Math.abs(feed.delivered() - delivered) < FEW_ROWS; i++) {
                Thread.sleep(PUT_OFF_MS);
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    private void keepUp(RecordFeed feed) {
        boolean awake = true;
        while (awake) {
            long changes = feed == null ? 0 : feed.changes();
            long delivered = feed == null ? 0 : feed.delivered();
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, SensorHistory::isCsvOrIndex)) {
                for (Path file : files) {
                    String name = directory.relativize(file).toString();
                    String sensor = name.substring(0, name.lastIndexOf('.'));
                    if (CsvName.matches(name)) {
                        awake = awake && keepUp(sensor, file);
                    } else if (Files.notExists(directory.resolve(CsvName.of(sensor)))) {
                        FileChanges.PATIENT.delete(file); // a merge took all its rows
                    }
                }
            } catch (IOException | java.nio.file.DirectoryIteratorException e) {
                LOG.debug("looking for CSV files in {} failed: {}", directory, e.toString());
            }
            awake = awake && Threads.sleep(LOOK_EVERY_MS) && (feed == null || awaitNews(feed, changes, delivered));
        }
    }

    /** A pattern would be compiled anew at every look. */
    private static boolean isCsvOrIndex(Path file) {
        return CsvName.matches(file.toString()) || file.toString().endsWith(SUFFIX);
    }

    /** @return false if interrupted */
    private boolean keepUp(String sensor, Path file) {
        boolean awake = true;
        boolean done = false;
        while (awake && !done) {
            long start = System.nanoTime();
            try {
                long size = LiveFiles.attributes(file).size();
                long before = lengths.getOrDefault(sensor, 0L);
                done = size >= before && size - before < CsvBlocks.BLOCK || with(sensor, (csv, index) -> {
                    boolean all = index.extend(start + AT_ONCE_NANOS);
                    lengths.put(sensor, index.covered());
                    return all;
                });
            } catch (NoSuchFileException e) {
                lengths.remove(sensor);
                done = true;
            } catch (IOException | RuntimeException e) { // other programs can put anything into a file
                LOG.debug("the index of {} is not up to date: {}", sensor, e.toString());
                done = true;
            }
            awake = Threads.sleep(REST * (System.nanoTime() - start) / 1_000_000);
        }
        return awake;
    }
}
