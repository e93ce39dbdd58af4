package sensornet.net;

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
import sensornet.base.Internal;

/** Reaches all peers of this computer where its loopback interface carries no broadcast, as on macOS. Nothing leaves the computer. */
@Internal
public final class LoopbackMulticast {
    /** Of the range for local use. */
    private static final String GROUP = "239.255.83.78";

    private LoopbackMulticast() {
    }

    /** A socket for {@link #send}. It is IPv4 only, since systems differ in whether options of an IPv6 socket apply to IPv4 groups. */
    public static DatagramSocket unbound() throws IOException {
        return DatagramChannel.open(StandardProtocolFamily.INET).socket();
    }

    /**
     * A socket that gets what is sent to that port, as do all others of its kind.
     *
     * @throws IOException always on Windows, which binds no socket to a group, and has the broadcast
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

    /** Sends to all that have joined. They can answer to the socket. */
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
