package sensornet.replication.net;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/** Multicasts to the peers on this computer, for systems such as macOS that lack loopback broadcast. No packet leaves the host. */
public final class LoopbackMulticast {
    /** A multicast address from the range reserved for local use. */
    private static final String GROUP = "239.255.83.78";

    private LoopbackMulticast() {
    }

    /** Opens a socket for {@link #send}. It is IPv4 only, since not all systems apply an IPv6 socket's options to IPv4 groups. */
    public static DatagramSocket unbound() throws IOException {
        return DatagramChannel.open(StandardProtocolFamily.INET).socket();
    }

    /**
     * Opens a socket that receives the multicasts to the port. Every socket opened this way gets its own copy.
     *
     * @throws IOException always on Windows, which cannot bind to a multicast address, but supports loopback broadcast instead
     */
    public static DatagramSocket join(int port) throws IOException {
        DatagramSocket socket = unbound();
        try {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(GROUP, port));
            socket.joinGroup(new InetSocketAddress(GROUP, port), loopback());
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends the line to every socket opened with {@link #join} on the port. Receivers can reply to {@code socket}. */
    public static void send(DatagramSocket socket, byte[] line, int port) throws IOException {
        socket.setOption(StandardSocketOptions.IP_MULTICAST_IF, loopback());
        socket.send(new DatagramPacket(line, line.length, new InetSocketAddress(GROUP, port)));
    }

    private static NetworkInterface loopback() throws IOException {
        NetworkInterface found = NetworkInterface.getByInetAddress(InetAddress.getByName("127.0.0.1"));
        if (found == null) {
            throw new SocketException("there is no loopback interface");
        }
        return found;
    }
}
