package sensornet.replication.net;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.Threads;

/** One socket of {@link Discovery}, and the thread that receives from it. A socket that fails is opened again every second. */
final class DatagramReceiver implements AutoCloseable {
    private static final int MAX_DATAGRAM = 4_096;
    private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

    /** Opens and binds a new socket. */
    interface Opener {
        DatagramSocket open() throws IOException;
    }

    private final Opener opener;
    private final Consumer<DatagramPacket> handler;
    private final Counters counters;
    private final Thread thread;
    private volatile DatagramSocket socket;
    private volatile boolean closed;

    /** @throws IOException if the first socket cannot be opened */
    DatagramReceiver(String name, Opener opener, Consumer<DatagramPacket> handler, Counters counters) throws IOException {
        this.opener = opener;
        this.handler = handler;
        this.counters = counters;
        socket = opener.open();
        thread = Threads.start(name, this::receive);
    }

    private void receive() {
        DatagramPacket packet = new DatagramPacket(new byte[MAX_DATAGRAM], MAX_DATAGRAM);
        boolean failing = false;
        while (!closed) {
            try {
                if (failing) {
                    socket = opener.open();
                    failing = false;
                    LOG.info("receiving broadcasts again");
                    continue; // Check the flag again: a concurrent close() may have closed only the old socket.
                }
                packet.setLength(MAX_DATAGRAM);
                socket.receive(packet);
                handler.accept(packet);
            } catch (IOException e) {
                socket.close();
                if (closed) {
                    return;
                }
                counters.count("discovery_receive_failed");
                if (!failing) {
                    failing = true;
                    LOG.warn("cannot receive broadcasts: {}; trying again every {}ms", e.getMessage(), Discovery.REOPEN_MS);
                }
                Threads.sleep(Discovery.REOPEN_MS);
            }
        }
        socket.close();
    }

    boolean isBoundTo(InetAddress address) {
        return address.equals(socket.getLocalAddress());
    }

    /** Makes the thread open a new socket. */
    void reopen() {
        socket.close();
    }

    @Override
    public void close() {
        closed = true;
        socket.close();
        Threads.join(200, thread);
    }
}
