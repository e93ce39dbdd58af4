package sensornet.replication.logbook;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A memory quota for one category of logbook state. Each has its own limit, so data that accumulates over the years cannot crowd out
 * alarms. Every limit is at least 8 MiB, the total in release 0.4.0, so any logbook from that release fits.
 */
public enum LogbookShare {
    /**
     * Everything needed to evaluate rules and send notifications. Code that writes these kinds must bound them itself; this limit only
     * protects the heap. It fits the maximum of 2,000 open alarms, with their reminders, acknowledgements, all-clears and receipts.
     */
    ALARMS(64, "alarms and messages", "repair or hide the sensors that have alarms, and repair the channels that fail",
            "alarm", "rule", "host", "retire", "message", "delivery", "sender", "channels", "notify", "findings", "summary", "check",
            "person"),
    /** Old imports are compacted, so only undone imports accumulate. */
    IMPORTS(16, "imports", "each import that was undone stays in it, so check the plan before you import", "import"),
    NOTES(8, "notes", "remove notes that are not needed any more", "note"),
    /** All other kinds, including unknown kinds from later releases. */
    OTHER(8, "names and settings", "remove names, places or calibrations that are not needed any more"),
    /** The ids of all events, as one range per peer process that wrote any. This limit never rejects this peer's own events. */
    STARTS(64, "the starts of hosts", "find the host that keeps restarting, and repair it");

    /** How far other peers' events may exceed a limit, because two sides of a partition may both be full when they merge. */
    public static final long MERGE_BYTES = 8 << 20;

    private static final Map<String, LogbookShare> BY_FAMILY = new HashMap<>();

    static {
        for (LogbookShare share : values()) {
            share.families.forEach(family -> BY_FAMILY.put(family, share));
        }
    }

    private final long limit;
    private final String content;
    private final String remedy;
    private final List<String> families;

    /** @param families the event kinds in this share, each given as the part before its first dot */
    LogbookShare(int mebibytes, String content, String remedy, String... families) {
        this.limit = (long) mebibytes << 20;
        this.content = content;
        this.remedy = remedy;
        this.families = List.of(families);
    }

    public static LogbookShare of(String kind) {
        int dot = kind.indexOf('.');
        return BY_FAMILY.getOrDefault(dot < 0 ? kind : kind.substring(0, dot), OTHER);
    }

    /** Returns the limit, in estimated bytes of heap. */
    public long limit() {
        return limit;
    }

    public String content() {
        return content;
    }

    public String remedy() {
        return remedy;
    }

    /** Returns the one-line error message to show when this share is full. */
    public String refusal() {
        return "the logbook is full of " + content + "; " + remedy;
    }
}
