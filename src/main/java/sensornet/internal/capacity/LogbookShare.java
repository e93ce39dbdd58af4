package sensornet.internal.capacity;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A part of the memory that the logbook's state may take. Each has a limit of its own, so nothing that piles up over the years can take
 * the room of an alarm. No limit is below the 8 MiB that release 0.4.0 had for everything, so whatever it has written fits.
 */
public enum LogbookShare {
    /**
     * All that it takes to judge and to tell. Whoever writes one of these kinds has to bound it; the limit only guards the heap. It
     * holds the 2,000 alarms that can be open, with their reminders, acknowledgements, all-clears and receipts.
     */
    ALARMS(64, "alarms and messages", "repair or hide the sensors that have alarms, and repair the channels that fail",
            "alarm", "rule", "host", "retire", "message", "delivery", "sender", "channels", "notify", "findings", "summary", "check",
            "person"),
    /** Old imports are folded, so only those that were undone pile up. */
    IMPORTS(16, "imports", "each import that was undone stays in it, so check the plan before you import", "import"),
    NOTES(8, "notes", "remove notes that are not needed any more", "note"),
    /** Also the kinds of later releases. */
    OTHER(8, "names and settings", "remove names, places or calibrations that are not needed any more"),
    /** The ids of all events: one range for each start that wrote any. Own events are never refused for them. */
    STARTS(64, "the starts of hosts", "find the host that keeps restarting, and repair it");

    /** Events of other peers are taken so far beyond a limit, since two full sides may merge. */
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

    /** @param families kinds up to their first dot */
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

    /** In bytes of heap, by an estimate. */
    public long limit() {
        return limit;
    }

    public String content() {
        return content;
    }

    public String remedy() {
        return remedy;
    }

    /** One line for the user. */
    public String refusal() {
        return "the logbook is full of " + content + "; " + remedy;
    }
}
