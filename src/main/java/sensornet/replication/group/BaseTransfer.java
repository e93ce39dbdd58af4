package sensornet.replication.group;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import sensornet.model.Base;
import sensornet.model.Identity;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;

/**
 * A {@link Base} on its way: the source sends it in several lines, since it names each start of a peer that ever took a reading, and the
 * asker puts it together here.
 *
 * <p>See "Retention" in docs/internals/protocol.md.
 */
final class BaseTransfer {
    /** Origins in a line: each takes up to 100 bytes. */
    private static final int IN_A_LINE = 500;
    /** In memory, at most, with the journal's own list of them. */
    private static final int BYTES_OF_ORIGIN = 400;
    /** What a group really has also fits into the memory of its other peers, beside everything else. */
    private static final long MOST_ORIGINS = Runtime.getRuntime().maxMemory() / 4 / BYTES_OF_ORIGIN;

    private final long most;
    private long seq;
    private final Map<Identity, Long> lastOf = new HashMap<>();

    BaseTransfer() {
        this(MOST_ORIGINS);
    }

    /** @param most how many origins fit into memory */
    BaseTransfer(long most) {
        this.most = most;
    }

    static void send(Base base, ViewId context, Consumer<Message> link) {
        Map<Identity, Long> line = new LinkedHashMap<>();
        for (Map.Entry<Identity, Long> each : base.lastOf().entrySet()) {
            line.put(each.getKey(), each.getValue());
            if (line.size() == IN_A_LINE) {
                link.accept(new Message.FetchedOrigins(context, base.seq(), line));
                line.clear();
            }
        }
        if (!line.isEmpty()) {
            link.accept(new Message.FetchedOrigins(context, base.seq(), line));
        }
        link.accept(new Message.FetchedBase(context, base.seq(), base.hash(), base.view(), base.lastOf().size()));
    }

    /**
     * Parts of an earlier base are forgotten: the source has trimmed its journal meanwhile.
     *
     * @return false if there cannot be so many origins: each has a reading in front of the base, and all have to fit into memory
     */
    boolean add(Message.FetchedOrigins m) {
        if (m.seq() != seq) {
            seq = m.seq();
            lastOf.clear();
        }
        lastOf.putAll(m.lastOf());
        return lastOf.size() <= Math.min(seq, most);
    }

    /** The whole base, or null if a part of it was lost. */
    Base end(Message.FetchedBase m) {
        boolean whole = m.seq() == seq && m.origins() == lastOf.size();
        return whole ? new Base(seq, m.hash(), m.mark(), Map.copyOf(lastOf)) : null;
    }
}
