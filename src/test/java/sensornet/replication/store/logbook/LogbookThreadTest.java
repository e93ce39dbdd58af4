package sensornet.replication.store.logbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import sensornet.replication.logbook.Events;
import sensornet.replication.store.MemoryDisk;
import sensornet.replication.store.disk.DiskFile;

class LogbookThreadTest {
    private final MemoryDisk disk = new MemoryDisk();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    private String next() throws InterruptedException {
        return heard.poll(30, TimeUnit.SECONDS);
    }

    @Test
    void damageIsRepairedWithinAWeekAndSoonerIfAReadFailsOrTheFileShrinks() throws IOException, InterruptedException {
        LogbookFile file = new LogbookFile(disk);
        file.append(Events.churnTexts(1, 1, 9));
        AtomicLong nanos = new AtomicLong();
        try (LogbookThread thread = new LogbookThread(file, nanos::get)) {
            thread.onRepaired(left -> heard.add("left " + left.end()));
            thread.start(count -> { }, Consumer::accept);
            thread.announce(() -> {
                spoil(200); // This is not in the first event, which a repair rewrites from memory.
                nanos.addAndGet(TimeUnit.DAYS.toNanos(7));
            });
            assertEquals("left 8", next());
            thread.announce(() -> {
                spoil(400);
                nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
            });
            thread.read(0, events -> heard.add("read " + events.size()));
            assertEquals(List.of("read 0", "left 7"), List.of(next(), next()));
            thread.read(0, events -> heard.add("read " + events.size()));
            assertEquals("read 9", next());
            thread.announce(() -> {
                try (DiskFile other = disk.open(LogbookFile.NAME)) {
                    other.truncate(other.size() - 1);
                } catch (IOException e) {
                    heard.add(e.toString());
                }
                nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
            });
            assertEquals("left 6", next());
        }
    }

    private void spoil(int at) {
        byte[] bytes = disk.content(LogbookFile.NAME);
        bytes[at] ^= 1;
        disk.rot(LogbookFile.NAME, bytes);
    }

    @Test
    void neitherAFullDiskNorAFaultyListenerLosesAnEvent() throws IOException, InterruptedException {
        disk.fillUp(10);
        try (LogbookThread thread = new LogbookThread(new LogbookFile(disk))) {
            thread.announce(() -> {
                throw new IllegalStateException("a listener's fault");
            });
            thread.write(Events.churnTexts(1, 1, 1).get(0));
            thread.announce(() -> thread.announce(() -> heard.add(thread.trouble()))); // after the first try
            thread.start(count -> heard.add("stored " + count), Consumer::accept);
            assertThat(next()).startsWith("the logbook cannot be written");
            assertNull(heard.peek());
            thread.announce(() -> disk.fillUp(Long.MAX_VALUE));
            assertEquals("stored 1", next());
            assertNull(thread.trouble());
        }
        assertEquals(new LogbookScan(1, 0), LogbookScan.of(disk.open(LogbookFile.NAME), event -> true));
    }
}
