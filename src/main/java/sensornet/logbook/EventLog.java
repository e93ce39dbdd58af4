package sensornet.logbook;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import sensornet.model.IdRange;

/**
 * What a peer knows of its own logbook file. A <i>position</i> is a number of events in the order of their arrival here, so it
 * means something only to this process. That order puts each event after all that its host had seen. Not thread-safe.
 */
public final class EventLog {
    /** The index has the ids of each block of so many events. A peer that lacks one event gets its block again. */
    private static final int BLOCK = 1_024;

    private final LogbookState state = new LogbookState();
    private final List<List<IdRange>> fullBlocks = new ArrayList<>();
    private IdSet lastBlock = new IdSet();
    /** The events that the file has, or is about to get. These are those of the state, unless the file has lost some. */
    private IdSet held = state.ids();
    /** The events from {@link #stored} on, as text. */
    private final Deque<String> unwritten = new ArrayDeque<>();
    private long unwrittenBytes;
    private long end;
    private long digest;

    /**
     * Takes the next event of the file, before anything else is added.
     *
     * @return false if it was there already; then it takes no position, and must be taken out of the file
     */
    public boolean recover(LogbookEvent event) {
        if (held.contains(event.id())) {
            return false;
        }
        state.add(event);
        if (held != state.ids()) {
            held.add(event.id());
        }
        digest += mix(mix(event.id().origin()) + event.id().counter());
        lastBlock.add(event.id());
        if (++end % BLOCK == 0) {
            fullBlocks.add(lastBlock.ranges(0, BLOCK));
            lastBlock = new IdSet();
        }
        return true;
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long bits) {
        long z = (bits ^ bits >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return z ^ z >>> 31;
    }

    /** Takes an event that is not on disk yet. False if it was there already. */
    boolean add(LogbookEvent event, String text) {
        if (!recover(event)) {
            return false;
        }
        unwritten.add(text);
        unwrittenBytes += text.length();
        return true;
    }

    /** The file has only the events of {@code left} now. The others count as missing, and get another position when they come again. */
    void keepOnly(EventLog left) {
        unwritten.forEach(text -> left.recover(EventText.decode(text)));
        held = new IdSet();
        left.held.ranges(0, Integer.MAX_VALUE).forEach(held::add);
        digest = left.digest;
    }

    IdSet held() {
        return held;
    }

    void onStored(long position) {
        while (stored() < position) {
            unwrittenBytes -= unwritten.remove().length();
        }
    }

    public LogbookState state() {
        return state;
    }

    /** How many events there are. */
    public long end() {
        return end;
    }

    /** How many of them are forced to disk. */
    public long stored() {
        return end - unwritten.size();
    }

    /** Equal on two peers if they hold the same events, in whatever order. */
    public long digest() {
        return digest;
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    /** The events from a position that is not below {@link #stored}, as many as fit into one message. */
    List<String> unwrittenFrom(long position) {
        EventBatch batch = new EventBatch();
        Iterator<String> events = unwritten.stream().skip(position - stored()).iterator();
        boolean hasRoom = true;
        while (hasRoom && events.hasNext()) {
            hasRoom = batch.offer(events.next());
        }
        return batch.events();
    }

    /** A position before which every event of the origins {@code from} to {@code to} (unsigned) is in {@code theirs}. */
    long firstMissing(IdSet theirs, long from, long to) {
        for (int block = 0; block <= fullBlocks.size(); block++) {
            for (IdRange range : block < fullBlocks.size() ? fullBlocks.get(block) : lastBlock.ranges(0, BLOCK)) {
                boolean isAsked = Long.compareUnsigned(from, range.origin()) <= 0 && Long.compareUnsigned(range.origin(), to) <= 0;
                if (isAsked && !theirs.containsAll(range)) {
                    return (long) block * BLOCK;
                }
            }
        }
        return end;
    }
}
