package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.feed.TestRecord.payload;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import sensornet.base.Counters;
import sensornet.cli.command.TailCommand;
import sensornet.client.HttpText;
import sensornet.feed.RecordFeed;
import sensornet.feed.TestRecord;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.query.CsvReadings;
import sensornet.monitor.query.SensorTable;

/** What {@code /readings} and {@code tail} print. */
class ReadingsOutputTest {
    private static final long DAY = 86_400_000;

    @TempDir
    Path directory;

    private final AtomicLong batches = new AtomicLong();
    private volatile Catalog catalog = Catalog.EMPTY;
    private TestRecord record;
    private RecordFeed feed;
    private HttpFront front;

    private void serve() throws IOException {
        record = new TestRecord(directory);
        feed = record.feed(System::currentTimeMillis);
        SensorTable table = new SensorTable(new CsvReadings(record.history()), feed::catchUp);
        feed.add(table);
        front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters());
        // The handler looks at its clock once or twice for each batch that it reads.
        front.serve("/readings", new ReadingsHandler(feed, record.history(), table, () -> catalog, () -> true, batches::incrementAndGet));
        front.serve("/sensors", exchange -> Answers.text(exchange, 200, "{\"sensors\":[]}")); // tail asks for the names of sensors
        front.start();
    }

    @AfterEach
    void close() throws IOException {
        front.close();
        feed.close();
        record.close();
    }

    private String get(String path) throws IOException {
        try (InputStream in = URI.create("http://" + front.address() + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private String tail(String options) throws Exception {
        TailCommand tail = new TailCommand();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(0, tail.run(new CommandLine(tail.spec()).parseArgs(("--peer " + front.address() + " " + options).split(" ")),
                new PrintStream(out, true, StandardCharsets.US_ASCII), System.err));
        return out.toString(StandardCharsets.US_ASCII);
    }

    private static String recorded(String name) throws IOException {
        try (InputStream in = ReadingsOutputTest.class.getResourceAsStream("/readings-0.2.0/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    /** The journal and the output are those of a peer of release 0.2.0. The one correction: no column of CSV stands twice. */
    @Test
    void outputMatchesTheRecordedOldReleaseExceptForDuplicateColumnNames() throws Exception {
        Files.writeString(directory.resolve("journal"), recorded("journal"));
        serve();
        StringBuilder now = new StringBuilder();
        for (String line : recorded("output.txt").lines().filter(line -> line.startsWith("$ ")).toList()) {
            now.append(line).append('\n').append(line.startsWith("$ tail ") ? tail(line.substring(7)) : get(line.substring(2)));
        }
        String header = ",origin,n,position,a_first,battery_ok,co2_ppm,lux,";
        assertEquals(recorded("output.txt").replace(header + "n,position,", header + "q_n,q_position,"), now.toString());
    }

    private List<String> sensorsOfRows(String parameter) throws IOException {
        return get("/readings?sensor=" + parameter).lines().skip(1).map(row -> row.split(",")[2]).toList();
    }

    @Test
    void nameSelectsItsIdsButAnExistingIdSelectsOnlyItsOwnRows() throws Exception {
        serve();
        catalog = new Catalog(Map.of("a", "Cold room", "b", "Cold room", "c", "d"), List.of(), List.of());
        for (String id : List.of("a", "b", "c", "d")) {
            record.commit(payload(id, 0, "1||"));
        }
        assertEquals(List.of("a", "b"), sensorsOfRows("Cold+room"));
        assertEquals(List.of("a"), sensorsOfRows("a"));
        assertEquals(List.of("d"), sensorsOfRows("d"));
        assertEquals(List.of(), sensorsOfRows("unknown"));
        catalog = new Catalog(Map.of("a", "Cold room", "expired", "Cold room"), List.of(), List.of());
        assertEquals(List.of(), sensorsOfRows("expired"));
        assertThatIOException().isThrownBy(() -> sensorsOfRows("Warm+room")).withMessageContaining("400");
    }

    @Test
    @Timeout(60)
    void nameThatLaterAppearsAsAnIdSelectsThoseRowsToo() throws Exception {
        serve();
        catalog = new Catalog(Map.of("a", "Attic"), List.of(), List.of());
        record.commit(payload("a", 0, "1||"));
        try (InputStream in = URI.create("http://" + front.address() + "/readings?sensor=Attic&follow&limit=2").toURL().openStream()) {
            record.commit(payload("Attic", 0, "2||"));
            assertThat(new String(in.readAllBytes(), StandardCharsets.US_ASCII)).contains(",a,1,", ",Attic,2,");
        }
    }

    @Test
    void quantityNamesThatClashWithIdentityColumnsArePrefixedExceptForBridges() throws Exception {
        serve();
        record.commit(payload("s", 0, "|||n=1|origin=2|q_n=3"));
        assertThat(tail("--identity --quantity n")).contains(",origin,n,position,q_n\n");
        assertThat(tail("--identity")).contains(",origin,n,position,q_q_n,q_origin,q_n\n");
        assertThat(get("/readings?identity&from=1")).contains(",origin,n,position,q_q_n,q_origin,q_n\n");
        assertThat(get("/readings?identity&format=json")).contains("\"q_q_n\":1,\"q_origin\":2,\"q_n\":3,\"origin\":\"a/1\",\"n\":1,");
        String asABridgeAsks = new HttpText(null).get(front.address(), "/readings?identity&after=0&follow=no", 10_000, 10_000);
        assertTrue(asABridgeAsks.contains(",origin,n,position,n,origin,q_n\n"), asABridgeAsks);
    }

    @Test
    @Tag("long")
    void tailSinceFindsScatteredRowsWithoutScanningTheWholeJournal() throws Exception {
        serve();
        long today = 20_000 * DAY;
        List<String> expected = new ArrayList<>();
        for (int part = 0; part < 2; part++) {
            record.commit(IntStream.range(0, 100_000).mapToObj(i -> payload("s" + i % 2, today - DAY + i, "1||")).toList());
            record.commit(payload(part == 0 ? "s0" : "seldom", today + part, "2||"));
            expected.add(Long.toString(feed.delivered()));
        }
        record.commit(IntStream.range(0, 100_000).mapToObj(i -> payload("s1", today - 30 * DAY + i, "3||")).toList());
        for (String sensor : List.of("s0", "s1")) {
            record.history().earliest(sensor, 0, System.nanoTime() + 60_000_000_000L); // as the peer's thread does meanwhile
        }
        String since = Instant.ofEpochMilli(today).toString();
        Path resume = directory.resolve("sent");
        for (int attempt = 0; attempt < 5 && (attempt == 0 || batches.get() > 15); attempt++) { // a search has a time limit
            batches.set(0);
            assertEquals(expected, tail("--since " + since).lines().skip(1).map(line -> line.split(",")[0]).toList());
        }
        assertTrue(batches.get() <= 15, batches + " of 74 batches were read");
        tail("--since " + since + " --resume " + resume);
        assertTrue(Files.readString(resume).contains("-300002\n"), "the position is the end of the record");
        Files.delete(directory.resolve("seldom.csv"));
        assertEquals(3, get("/readings?since=" + since).lines().count(), "while a file is missing, the journal answers");
    }
}
