package sensornet.replication.net;

import java.util.concurrent.atomic.AtomicInteger;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;

/** A message on its way out. It is encoded once, when the first link writes it, however many links send it. */
final class Frame {
    private final Message message;
    /** The number of queues and writes that hold it, see {@link SendSpace}. */
    private final AtomicInteger holders = new AtomicInteger();
    private byte[] line;

    Frame(Message message) {
        this.message = message;
    }

    /** True for the first holder. */
    boolean heldOnceMore() {
        return holders.getAndIncrement() == 0;
    }

    /** True for the last one. */
    boolean heldOnceLess() {
        return holders.decrementAndGet() == 0;
    }

    Message message() {
        return message;
    }

    /** The line with its LF. Throws IllegalArgumentException for a message that cannot be written as one. */
    synchronized byte[] line() {
        if (line == null) {
            line = Codec.framed(message);
        }
        return line;
    }

    /** About how many bytes it takes in a queue. */
    long size() {
        if (message instanceof Message.Append m) {
            return 400 + m.entries().run().size();
        } else if (message instanceof Message.SequencerRequest m) {
            return 400 + m.run().size();
        } else if (message instanceof Message.FetchedEntries m) {
            return 400 + m.entries().run().size();
        } else if (message instanceof Message.ViewChange m) {
            return 400 + 200L * m.view().members().size() + 100L * m.left().size();
        } else if (message instanceof Message.Level m) {
            return 400 + 200L * m.spans().size();
        } else if (message instanceof Message.Promise m) {
            return 400 + 200L * m.report().spans().size();
        } else if (message instanceof Message.AddedToNetwork m) {
            return 400 + 200L * m.offer().spans().size();
        } else if (message instanceof Message.Go m) {
            return 400 + 200L * m.offer().spans().size();
        }
        return 300;
    }
}
