package sensornet.replication.net;

import java.io.IOException;
import java.net.Socket;
import java.util.Locale;
import jdk.net.ExtendedSocketOptions;

/** The settings of every TCP socket. */
final class Sockets {
    static final boolean WINDOWS = System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");

    private Sockets() {
    }

    /**
     * No Nagle: messages are batched where the queue is drained. Keep-alive closes the connections of a host that lost its
     * power; a host that is only silent or stopped still answers. The system sizes the buffers: on Linux, setting them
     * would turn off its own, better sizing.
     */
    static void tune(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 60);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 10);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 6);
        }
    }

    static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // nothing to do: it is closed as far as possible
        }
    }
}
