package sensornet.attack;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.model.Identity;

/**
 * Somebody without any secret who reaches the ports of a group: what they can find out, and their sockets, all of which
 * end with them.
 */
final class Stranger implements AutoCloseable {
    static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final Pattern ANSWER = Pattern.compile("HERE:1 sensors (([^/ ]+)/\\S+@(\\S+):(\\d+)) (\\S+)");
    private static final Pattern BEACON = Pattern.compile(
            "NEW_PEER_REQUEST:1 sensors (\\S+) (\\S+) (\\d+) (\\d+) leading");

    /**
     * A peer as it shows itself to everybody.
     *
     * @param member as it is written on the wire
     * @param page host and port
     */
    record Seen(String member, int port, String page) {
        String identity() {
            return member.replaceAll("@.*", "");
        }
    }

    /** By id. */
    final Map<String, Seen> peers = new TreeMap<>();
    /** The view that the leader's beacon names, and who the leader is. */
    final String view;
    final Seen leader;
    private final int broadcastPort;
    private final AtomicInteger names = new AtomicInteger();
    private final List<AutoCloseable> open = new ArrayList<>();
    private volatile boolean over;

    Stranger(int broadcastPort) throws IOException {
        this.broadcastPort = broadcastPort;
        DatagramSocket asks = kept(new DatagramSocket(0, HERE));
        asks.setSoTimeout(200);
        DatagramPacket packet = new DatagramPacket(new byte[4_096], 4_096);
        for (int i = 0; i < 50 && peers.size() < 3; i++) {
            send(asks, "WHO_IS_THERE:1 sensors " + ".".repeat(500));
            try {
                while (peers.size() < 3) {
                    asks.receive(packet);
                    Matcher m = ANSWER.matcher(text(packet));
                    if (m.matches()) {
                        peers.put(m.group(2), new Seen(m.group(1), Integer.parseInt(m.group(4)), m.group(5)));
                    }
                }
            } catch (SocketTimeoutException e) {
                // ask again
            }
        }
        DatagramSocket hears = listen();
        hears.setSoTimeout(20_000);
        Matcher beacon;
        do {
            packet.setLength(4_096);
            hears.receive(packet);
            beacon = BEACON.matcher(text(packet));
        } while (!beacon.matches());
        view = beacon.group(2);
        leader = peers.get(beacon.group(1).replaceAll("/.*", ""));
        if (peers.size() < 3 || leader == null) {
            throw new IOException("only " + peers.keySet() + " answered, and the beacon of " + beacon.group(1));
        }
    }

    static String text(DatagramPacket packet) {
        return new String(packet.getData(), 0, packet.getLength(), US_ASCII);
    }

    /** Hears all that is broadcast, as the peers do. */
    DatagramSocket listen() throws IOException {
        DatagramSocket socket = kept(new DatagramSocket(null));
        socket.setReuseAddress(true);
        socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        socket.bind(new InetSocketAddress("127.255.255.255", broadcastPort));
        return socket;
    }

    void send(DatagramSocket from, String line) throws IOException {
        from.setBroadcast(true);
        byte[] bytes = line.getBytes(US_ASCII);
        from.send(new DatagramPacket(bytes, bytes.length, InetAddress.getByName("127.255.255.255"), broadcastPort));
    }

    synchronized <T extends AutoCloseable> T kept(T socket) throws IOException {
        if (over) {
            close(socket);
            throw new IOException("the attack is over");
        }
        open.add(socket);
        return socket;
    }

    boolean isOver() {
        return over;
    }

    /** An identity that nobody has, at a port of this machine. */
    String name(int port) {
        int n = names.incrementAndGet();
        return Identity.drawn("evil" + n, n) + "@127.0.0.1:" + port;
    }

    /** A port that takes connections, as far as the system does that by itself, and never says a word. */
    int silentPort() throws IOException {
        return kept(new ServerSocket(0, 50, HERE)).getLocalPort();
    }

    Socket dial(Seen peer) throws IOException {
        Socket socket = new Socket(HERE, peer.port());
        socket.setSoTimeout(5_000);
        return kept(socket);
    }

    /** A connection on which that member has said a good HELLO; null if it was refused. */
    Socket hello(Seen peer, String member) throws IOException {
        Socket socket = dial(peer);
        socket.getOutputStream().write(("HELLO:1 sensors " + member + "\n").getBytes(US_ASCII));
        String answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII), 1).readLine();
        return answer != null && answer.startsWith("WELCOME") ? socket : null;
    }

    static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }

    interface Act {
        void run() throws IOException, InterruptedException;
    }

    /** Again and again on a thread of its own until the attack is over, at most once in so long; a peer may hang up on it. */
    void again(long everyMs, Act act) {
        Thread thread = new Thread(() -> {
            while (!over) {
                try {
                    act.run();
                } catch (IOException e) {
                    // refused, which is as it should be
                } catch (InterruptedException e) {
                    return;
                }
                try {
                    Thread.sleep(everyMs);
                } catch (InterruptedException e) {
                    return;
                }
            }
        }, "stranger");
        thread.setDaemon(true);
        thread.start();
    }

    private static void close(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            // it has gone
        }
    }

    @Override
    public synchronized void close() {
        over = true;
        open.forEach(Stranger::close);
        open.clear();
    }
}
