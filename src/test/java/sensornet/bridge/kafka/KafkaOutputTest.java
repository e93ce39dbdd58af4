package sensornet.bridge.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.bridge.common.ProgressLine;
import sensornet.bridge.common.TargetFailure;
import sensornet.client.ReadingProgress;
import sensornet.feed.TestRecord;

class KafkaOutputTest {
    private static final int READINGS = 30;

    /** Keeps what was committed before it broke. */
    private static final class BreakingLog implements RecordLog {
        final List<String> committed = new ArrayList<>();
        private final List<String> open = new ArrayList<>();
        private String progress = new ReadingProgress().text();
        private int left;

        @Override
        public void send(ProducerRecord<String, String> message) throws TargetFailure {
            breakSoon();
            open.add(new String(message.headers().lastHeader("n").value(), StandardCharsets.US_ASCII));
        }

        @Override
        public void commit(String reached, boolean active) throws TargetFailure {
            breakSoon();
            committed.addAll(open);
            open.clear();
            progress = reached;
        }

        private void breakSoon() throws TargetFailure {
            if (left-- <= 0) {
                open.clear();
                throw new TargetFailure("broken", false, null);
            }
        }
    }

    /** As a feed does: a reading is noted after it was handed over, and there is a pause after every fourth. */
    private static boolean sendAll(BreakingLog log) {
        ReadingProgress progress = ReadingProgress.parse(log.progress);
        KafkaOutput output = new KafkaOutput(log, "t", "g", progress, new ProgressLine(new PrintStream(PrintStream.nullOutputStream())));
        try {
            output.begin();
            for (int n = 1; n <= READINGS; n++) {
                if (progress.isNew("a/1", n)) {
                    output.reading(TestRecord.reading("" + n, "2026-01-01T00:00:00Z", "s", "20.0", "", ""), "");
                    progress.note("a/1", n);
                }
                if (n % 4 == 0) {
                    output.pause();
                }
            }
            output.close();
            return true;
        } catch (TargetFailure e) {
            return false;
        }
    }

    @Test
    void whereverItBreaksEachReadingIsCommittedOnce() {
        for (int first = 0; first < 2 * READINGS; first++) {
            BreakingLog log = new BreakingLog();
            log.left = first;
            int attempts = 1;
            while (!sendAll(log)) {
                log.left = 7 + attempts++;
                assertTrue(attempts < 100, "no progress: " + log.committed);
            }
            assertEquals(LongStream.rangeClosed(1, READINGS).mapToObj(Long::toString).toList(), log.committed, "broken after " + first);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "5, 3"})
    void expiredReadingsGiveExitCodeThreeUnlessItIsTheFirstRun(long sentBefore, int exitCode) {
        ProgressLine line = new ProgressLine(new PrintStream(PrintStream.nullOutputStream()));
        line.begin(sentBefore);
        new KafkaOutput(new BreakingLog(), "t", "g", new ReadingProgress(), line).missed(9);
        assertEquals(exitCode, line.exitCode());
    }
}
