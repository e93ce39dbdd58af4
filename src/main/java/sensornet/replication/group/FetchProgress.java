package sensornet.replication.group;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the progress of a long {@link CatchUp} to the user. It has no effect on the protocol. */
final class FetchProgress {
    private static final Logger LOG = LoggerFactory.getLogger(FetchProgress.class);
    /** No progress is reported for this long after a fetch begins, because the speed estimate is still unreliable. */
    private static final long REPORT_AFTER_MS = 3_000;
    private static final long LOG_EVERY_MS = 10_000;

    private long beganAt;
    private long startSequence;
    private long logAt;
    private String text;

    /** @param last the last sequence number in this peer's journal */
    void begin(long last, long now) {
        beganAt = now;
        startSequence = last;
        logAt = now;
        text = null;
    }

    void onPiece(String source, long last, long sourceLast, long now) {
        long got = last - startSequence;
        long left = sourceLast - last;
        if (now - beganAt < REPORT_AFTER_MS || got <= 0 || left <= 0) {
            return;
        }
        long seconds = (long) Math.ceil((double) left / got * (now - beganAt) / 1_000);
        String time = seconds < 120 ? seconds + " s" : seconds / 60 + " min";
        text = "from " + source + ": " + (int) (100.0 * got / (got + left)) + " % done, about " + time + " left";
        if (now >= logAt) {
            logAt = now + LOG_EVERY_MS;
            LOG.info("Fetching the record {}", text);
        }
    }

    void end() {
        text = null;
    }

    /** Returns text such as {@code from cellar: 40 % done, about 3 min left}, or null if no long fetch is in progress. */
    String text() {
        return text;
    }
}
