package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.feed.TestRecord.payload;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.base.Counters;
import sensornet.cli.common.ChangeTarget;
import sensornet.client.HttpText;
import sensornet.feed.TestRecord;
import sensornet.monitor.catalog.LiveCatalog;
import sensornet.monitor.query.CsvReadings;
import sensornet.monitor.query.SensorTable;
import sensornet.process.Await;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

/** The table of current values follows no feed here, so it stays behind the files as in a flood. */
class RecordedSensorsTest {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final long NOW = 1_760_000_000_000L;

    @TempDir
    Path dir;
    private final MemoryLogbooks logbooks = new MemoryLogbooks(() -> NOW);
    private TestRecord record;
    private HttpFront front;

    @BeforeEach
    void serve() throws IOException {
        record = new TestRecord(dir);
        record.commit(payload("spare", NOW - 1, "-25||"), payload("old", NOW - 60_000, "-20||"));
        Logbook logbook = logbooks.host("attic");
        logbooks.view("attic");
        logbooks.settle();
        LiveCatalog catalog = LiveCatalog.following(logbook, stopped -> { }, null);
        SensorTable behind = new SensorTable(new CsvReadings(record.history()), () -> { });
        front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters());
        CatalogRoutes.serve(front, catalog, logbook, behind, record.history(), Optional::empty);
        new CalibrationRoutes(catalog, logbook, behind, record.history()).serve(front);
        front.allowChanges(HttpToken.of(TOKEN));
        front.start();
    }

    @AfterEach
    void stop() throws IOException {
        front.close();
        record.close();
    }

    /** The answer, or the reason for a refusal. */
    private String post(String path, String json) throws InterruptedException {
        FutureTask<String> answer = new FutureTask<>(
                () -> new ChangeTarget(new HttpText(null), front.address(), TOKEN, "anna").post(path, json.replace('\'', '"')));
        new Thread(answer, "command").start();
        Await.until("the change is confirmed or refused", () -> {
            logbooks.settle();
            return answer.isDone();
        });
        try {
            return answer.get();
        } catch (ExecutionException e) {
            return e.getCause().getMessage();
        }
    }

    @Test
    void sensorWithCsvRowsCanBeNamedAndCalibratedWhileTheCurrentValuesLag() throws Exception {
        assertThat(post("/name", "{'sensor':'old','name':'Freezer'}")).startsWith("{\"text\":\"old is now called Freezer");
        post("/name", "{'sensor':'spare','name':'Freezer'}");
        String answer = post("/calibrate", "{'sensor':'Freezer','certificate':'K-17'}");
        assertTrue(answer.contains("Freezer (spare) is calibrated"), answer);
    }

    @Test
    void csvFileWithOnlyAHeaderDoesNotCountAsASensor() throws Exception {
        Files.write(dir.resolve("spark.csv"), Files.readAllLines(dir.resolve("spare.csv")).subList(0, 1));
        assertEquals("there is no sensor 'spark': did you mean 'spare'?", post("/name", "{'sensor':'spark','name':'Freezer'}"));
    }

    @Test
    void sensorCanBeHiddenEvenIfItsCsvFileIsUnreadable() throws Exception {
        Files.createDirectory(dir.resolve("broken.csv"));
        assertThat(post("/hide", "{'pattern':'broken'}")).startsWith("{\"text\":\"broken is hidden");
    }
}
