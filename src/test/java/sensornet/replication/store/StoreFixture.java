package sensornet.replication.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import sensornet.model.Base;
import sensornet.model.Entries;
import sensornet.model.History;
import sensornet.model.Identity;
import sensornet.model.JournalRecord;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.Recovered;
import sensornet.replication.journal.StoreOp;
import sensornet.replication.store.journal.RunningHash;

/** A store over a memory disk, with short words for what tests do to it. */
public final class StoreFixture {
    public static final Identity A = new Identity("a", 0xA1L);
    public static final Identity B = new Identity("b", 0xffffffffffffffb2L);
    public static final String HEADER = "sequence,timestamp,sensor_id,temperature_c,humidity_pct,pressure_hpa\n";

    static {
        // Thousands of damaged files are reported as they should be; nobody reads that here.
        ((ch.qos.logback.classic.Logger) org.slf4j.LoggerFactory.getLogger("sensornet.replication.store"))
                .setLevel(ch.qos.logback.classic.Level.OFF);
    }

    public final MemoryDisk disk;
    private final int sealed;
    public long nanos;
    public long millis;
    /** For {@link #reopen}. */
    public long keepForMs;
    /** What the stores have said of damage. */
    public final List<String> told = new ArrayList<>();
    public final RecordedEvents events = new RecordedEvents();
    public Store store;
    public Recovered recovered;

    public StoreFixture() throws IOException {
        this(new MemoryDisk());
    }

    public StoreFixture(MemoryDisk disk) throws IOException {
        this(disk, 2_000);
    }

    /** @param sealed how many bytes of the journal become one sealed file */
    public StoreFixture(MemoryDisk disk, int sealed) throws IOException {
        this.disk = disk;
        this.sealed = sealed;
        reopen();
    }

    /** Without closing: as if the process had been killed. */
    public Recovered reopen() throws IOException {
        store = new Store(disk, true, () -> nanos, () -> millis, null, sealed);
        store.onDamage(told::add);
        recovered = store.open(keepForMs);
        return recovered;
    }

    /** Closes a store that may have failed or be closed: Windows cannot remove a test's directory while files in it are open. */
    public static void release(Store store) {
        try {
            store.close();
        } catch (IOException e) {
            // It has closed what it could.
        }
    }

    public static String payload(String sensor, long n) {
        return "DATA|" + sensor + "|2026-01-01T00:00:" + (10 + n % 50) + "Z|" + n + ".50||1013.2";
    }

    public static Run run(Identity origin, long firstN, String... payloads) {
        return new Run(origin, firstN, payloads.length, String.join(";", payloads).getBytes(StandardCharsets.UTF_8));
    }

    /** A run of sensor s1, one reading for each counter. */
    public static Run run(Identity origin, long firstN, long lastN) {
        List<String> payloads = new ArrayList<>();
        for (long n = firstN; n <= lastN; n++) {
            payloads.add(payload("s1", n));
        }
        return run(origin, firstN, payloads.toArray(String[]::new));
    }

    public static ViewMark mark(long epoch, long first) {
        return new ViewMark(new ViewId(epoch, A), first);
    }

    public void execute(StoreOp op) throws IOException {
        store.execute(op, events);
    }

    /** From now on a start takes no rows behind the end of the journal. */
    public void joinAQuorum() throws IOException {
        execute(new StoreOp.Promised(new ViewId(99, A), History.FULL, 2));
    }

    public void append(long first, Run run) throws IOException {
        execute(new StoreOp.Append(new Entries(first, run), false));
    }

    public void commit(long upTo) throws IOException {
        execute(new StoreOp.Commit(upTo));
        finish();
    }

    public void copyTo(Path dir) throws IOException {
        for (String name : disk.list()) {
            Files.write(dir.resolve(name), disk.content(name));
        }
    }

    /** Ends the batch, with all CSV rows. */
    public void finish() throws IOException {
        store.sync();
        while (Stores.deliver(store, 3)) {
            assertTrue(Stores.hasBacklog(store));
        }
    }

    public String csv(String sensor) {
        return text(sensor + ".csv");
    }

    public String text(String file) {
        byte[] content = disk.content(file);
        return content == null ? null : new String(content, StandardCharsets.UTF_8);
    }

    List<JournalRecord> read(long from, int maxBytes) throws IOException {
        execute(new StoreOp.Read(from, 0, maxBytes, "tag"));
        assertTrue(events.lastRead().matches());
        return events.lastRead().records();
    }

    /** What the journal knows of the entries that it does not hold any more. */
    public Base base() throws IOException {
        execute(new StoreOp.ReadBase("tag"));
        return events.base;
    }

    private long first() throws IOException {
        return base() == null ? 1 : events.base.seq() + 1;
    }

    /** All payloads that the journal holds in order, read in pieces. */
    public List<String> payloads(int maxBytes) throws IOException {
        List<String> all = new ArrayList<>();
        long last = journalLast();
        for (long next = first(); next <= last; next = events.lastRead().next()) {
            for (JournalRecord r : read(next, maxBytes)) {
                if (r instanceof Entries e) {
                    all.addAll(split(e.run()));
                }
            }
        }
        return all;
    }

    long journalLast() throws IOException {
        long from = first();
        do {
            execute(new StoreOp.Read(from, 0, 1 << 20, "tag"));
            from = events.lastRead().next();
        } while (!events.lastRead().records().isEmpty() && events.lastRead().records().stream()
                .anyMatch(Entries.class::isInstance));
        return from - 1;
    }

    static List<String> split(Run run) {
        return List.of(new String(run.payloads(), StandardCharsets.UTF_8).split(";"));
    }

    /** Everything kept, in order, as "origin:n". */
    public List<String> kept(int maxBytes) throws IOException {
        List<String> all = new ArrayList<>();
        long position = 0;
        do {
            execute(new StoreOp.ReadKept(position, maxBytes));
            for (Run r : events.lastKept().runs()) {
                for (long n = r.firstN(); n <= r.lastN(); n++) {
                    all.add(r.origin().id() + ":" + n);
                }
            }
            position = events.lastKept().next();
        } while (!events.lastKept().end());
        return all;
    }

    public static Map<String, String> expectedCsv(List<String> payloads, long committed) {
        return expectedCsv(payloads, 0, committed);
    }

    /** What the CSV files have to be when the rows up to {@code before} have left, by the plainest means. */
    public static Map<String, String> expectedCsv(List<String> payloads, long before, long committed) {
        Map<String, Set<String>> columns = new TreeMap<>();
        for (String payload : payloads.subList((int) before, (int) committed)) {
            String[] f = payload.split("\\|", -1);
            Set<String> known = columns.computeIfAbsent(f[1] + ".csv", k -> new LinkedHashSet<>());
            Stream.of(f).skip(6).map(q -> q.replaceFirst("=.*", "")).filter(q -> known.size() < 250).forEach(known::add);
        }
        Map<String, StringBuilder> files = new TreeMap<>();
        columns.forEach((name, further) -> files.put(name, new StringBuilder(further.isEmpty() ? HEADER
                : HEADER.strip() + "," + String.join(",", further) + "\n")));
        for (int i = (int) before; i < committed; i++) {
            String[] f = payloads.get(i).split("\\|", -1);
            StringBuilder row = files.get(f[1] + ".csv").append((i + 1) + "," + f[2] + "," + f[1] + "," + f[3] + "," + f[4] + ","
                    + f[5]);
            for (String column : columns.get(f[1] + ".csv")) {
                row.append(',').append(Stream.of(f).filter(q -> q.startsWith(column + "=")).findFirst()
                        .map(q -> q.substring(column.length() + 1)).orElse(""));
            }
            row.append('\n');
        }
        Map<String, String> texts = new TreeMap<>();
        files.forEach((name, text) -> texts.put(name, text.toString()));
        return texts;
    }

    public Map<String, String> actualCsv() {
        Map<String, String> files = new TreeMap<>();
        for (String name : disk.list()) {
            if (name.endsWith(".csv")) {
                files.put(name, text(name));
            }
        }
        return files;
    }

    /** The running hash by the plainest means. */
    public static long hash(List<String> payloads) {
        long h = RunningHash.START;
        for (byte b : (String.join(";", payloads) + (payloads.isEmpty() ? "" : ";")).getBytes(StandardCharsets.UTF_8)) {
            h = h * 251 + b;
        }
        return h == 0 ? 1 : h;
    }
}
