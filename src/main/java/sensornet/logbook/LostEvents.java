package sensornet.logbook;

import java.util.Map;
import sensornet.base.Internal;

/**
 * Tracks the recovery of logbook events that were unreadable at startup. Their ids are unknown, but corruption preserves a file's length.
 * So recovery is complete when other hosts have sent the lost number of bytes, in events old enough to have been in the file.
 */
@Internal
public final class LostEvents {
    /** The logbook kind under which a host records each loss. The entry keeps an alarm open until it is removed. */
    public static final String KIND = "host.loss";
    /** The bytes that a line of the file adds to its event: a checksum, a space and a line feed. */
    private static final int FRAME_BYTES = 10;
    /** The tolerance for the file's modification time, which comes from a coarser clock than the events' timestamps. */
    private static final long SLACK_MS = 100;

    private final long writtenMs;
    private long missingBytes;
    private String key;

    /** @param writtenMs when the file was last written, in milliseconds since 1970 */
    public LostEvents(long writtenMs) {
        this.writtenMs = writtenMs;
    }

    /** Records the loss of {@code bytes} bytes, and returns the put that reports it. No other event may use {@code origin}. */
    public LogbookEvent recordLoss(long bytes, String host, LogbookState surviving, long origin, long timeMs) {
        EventId id = new EventId(origin, 1);
        missingBytes = bytes;
        key = id.toString();
        return surviving.next(id, timeMs, host, "",
                Edit.put(KIND, key, Map.of(Edit.SUMMARY, "Host " + host + " found its logbook damaged")));
    }

    /** Adds a listener that removes the loss entry once all lost bytes are recovered. Call this before the protocol starts. */
    public void clearWhenRecovered(Logbook logbook) {
        logbook.addListener(new Logbook.Listener() {
            @Override
            public void onEvent(LogbookEvent event) {
                if (missingBytes > 0 && event.timeMs() <= writtenMs + SLACK_MS) {
                    missingBytes -= EventText.encode(event).length() + FRAME_BYTES;
                    if (missingBytes <= 0) {
                        logbook.append("", Edit.remove(KIND, key, Map.of(Edit.SUMMARY, "The damaged part of the logbook has come back")));
                    }
                }
            }
        });
    }
}
