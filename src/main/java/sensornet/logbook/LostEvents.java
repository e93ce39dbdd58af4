package sensornet.logbook;

import java.util.Map;
import sensornet.base.Internal;

/**
 * What a start could not read of its logbook. Nobody knows the ids, but damage keeps the length of a file. So all is back when other
 * hosts have sent as many bytes of events that are old enough to have stood in it.
 */
@Internal
public final class LostEvents {
    /** One put for each loss, by the host that had it. It rings until it is removed. */
    public static final String KIND = "host.loss";
    /** A line has a checksum, a space and a line feed beside its event. */
    private static final int FRAME = 10;
    /** A file is dated by a coarser clock than its last event. */
    private static final long SLACK_MS = 100;

    private final long writtenMs;
    private long missing;
    private String key;

    /** @param writtenMs when the file was last written, in milliseconds since 1970 */
    public LostEvents(long writtenMs) {
        this.writtenMs = writtenMs;
    }

    /** The put that says that so many bytes are lost. It needs an origin of its own. */
    public LogbookEvent note(long bytes, String host, LogbookState left, long origin, long timeMs) {
        EventId id = new EventId(origin, 1);
        missing = bytes;
        key = id.toString();
        return left.next(id, timeMs, host, "", Edit.put(KIND, key, Map.of(Edit.SUMMARY, "Host " + host + " found its logbook damaged")));
    }

    /** Removes the put when nothing is missing any more. Call it before the protocol starts. */
    public void awaitIn(Logbook logbook) {
        logbook.addListener(new Logbook.Listener() {
            @Override
            public void onEvent(LogbookEvent event) {
                if (missing > 0 && event.timeMs() <= writtenMs + SLACK_MS) {
                    missing -= EventText.encode(event).length() + FRAME;
                    if (missing <= 0) {
                        logbook.append("", Edit.remove(KIND, key, Map.of(Edit.SUMMARY, "The damaged part of the logbook has come back")));
                    }
                }
            }
        });
    }
}
