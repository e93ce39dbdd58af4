package sensornet.cli.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import sensornet.process.Await;

class TerminalAppenderTest {
    private final CompletableFuture<Void> goesOn = new CompletableFuture<>();
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream() {
        @Override
        public void write(byte[] bytes) {
            goesOn.join();
            write(bytes, 0, bytes.length);
        }
    };
    private final TerminalAppender terminal = new TerminalAppender(screen, UTF_8, event -> event.getMessage() + "\n");

    /** Without the bound of the queue, or with a wait for each line, the loop would not end in time. */
    @Test
    @Timeout(60)
    void stalledTerminalDoesNotBlockLoggingAndDroppedLinesAreCountedLater() {
        int kept = TerminalAppender.MAX_QUEUED + 1; // one is being written
        IntStream.range(0, kept + 7).forEach(i -> terminal.append(event("" + i)));
        goesOn.complete(null);
        Await.until("the lines that waited are shown", () -> lines().size() == kept);
        assertEquals(IntStream.range(0, kept).mapToObj(i -> "" + i).toList(), lines());

        terminal.append(event("next"));
        terminal.append(event("last"));
        Await.until("it goes on", () -> lines().contains("last"));
        assertEquals(List.of("The output stood still, so 7 lines are left out here", "next", "last"), lines().subList(kept, kept + 3));
    }

    /** This wait keeps the log in order with standard error, and slows a burst down to the reader's pace. */
    @Test
    @Tag("long")
    void firstLogLineToAStalledTerminalBlocksTheCallerBriefly() {
        long began = System.nanoTime();
        terminal.append(event("first"));
        long waitedMs = (System.nanoTime() - began) / 1_000_000;
        goesOn.complete(null);
        assertTrue(waitedMs >= 190, waitedMs + " ms");
    }

    private List<String> lines() {
        return screen.toString(UTF_8).lines().toList();
    }

    private static ILoggingEvent event(String message) {
        LoggingEvent event = new LoggingEvent();
        event.setMessage(message);
        return event;
    }
}
