package sensornet.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.BaseBundler;

/**
 * One member of a JGroups group with total order by SEQUENCER, written the way that is best for JGroups: senders wait
 * instead of dropping ({@code dropWhenFull(false)}), rows are written on a thread of their own. What it guarantees: one
 * order, and no loss while members live. Not safe delivery: a row is written as soon as it comes, whether or not
 * anybody else has it; and a member that joins gets no history.
 *
 * <p>{@code JGroupsPeer id dataDirectory readingsInAMessage}, with the properties {@code bench.port} and
 * {@code bench.hosts}.
 */
final class JGroupsPeer implements Receiver {
    /**
     * The most messages of one member that are sent and not yet delivered to it. Without such a window, single readings can flood the
     * coordinator until the group does little but retransmit.
     */
    private static final int WINDOW = 1_024;

    private final JChannel channel;
    private final Semaphore window = new Semaphore(WINDOW);
    private final RowWriter rows;

    private JGroupsPeer(JChannel channel, Path dir) throws IOException {
        this.channel = channel;
        rows = new RowWriter(dir, 16_384);
    }

    public static void main(String[] args) throws Exception {
        JChannel channel = new JChannel("jgroups-tcp.xml").name(args[0]);
        JGroupsPeer peer = new JGroupsPeer(channel, Path.of(args[1], args[0]));
        channel.setReceiver(peer);
        ((BaseBundler) channel.getProtocolStack().getTransport().getBundler()).dropWhenFull(false);
        channel.connect("bench");
        new InputBlocks(System.in).forEachBatch(Integer.parseInt(args[2]), peer::send);
        Thread.currentThread().join();
    }

    private void send(byte[] readings) throws Exception {
        window.acquire();
        channel.send(new BytesMessage(null, readings));
    }

    /** SEQUENCER delivers one after the other, but from more than one thread over its life. */
    @Override
    public synchronized void receive(Message message) {
        if (message.getSrc().equals(channel.getAddress())) {
            window.release();
        }
        try {
            rows.append(message.getArray(), message.getOffset(), message.getOffset() + message.getLength());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void viewAccepted(View view) {
        print(view, view.getCoord());
    }

    /** Prints the view in the format that {@link Node#view} reads. */
    static void print(View view, Address leader) {
        System.out.println("Updated group view: view_id=" + view.getViewId().getId() + " leader=" + leader
                + " members=" + view.getMembers());
    }
}
