package sensornet.process.network;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Await;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;
import sensornet.process.Streams;

/** A stranger asks for the journal as fast as it can, in questions of 30 bytes that each would cost a read of the disk. */
class FetchFloodIT {
    private static final int HISTORY = 30_000;

    @RegisterExtension
    final Peers peers = new Peers();

    private volatile boolean over;

    @Test
    void readingsGoOnAtAllPeersWhileAStrangerAsksForTheJournal() throws Exception {
        List<PeerProcess> three = peers.startAll("p1", "p2", "p3");
        Peers.awaitOneGroup(three);
        three.get(0).feed(Readings.lines("history", 1, HISTORY));
        Peers.awaitSameRows(HISTORY, three);
        Streams streams = new Streams(three, 50);
        AtomicLong asked = new AtomicLong();
        Thread flood = new Thread(() -> flood(three, asked), "flood");
        flood.setDaemon(true);
        flood.start();
        try {
            Await.until("the flood is under way", () -> asked.get() > 20_000);
            for (int i = 0; i < 3; i++) {
                long before = asked.get();
                Streams.awaitMoreRows(three, 200);
                Await.until("the flood goes on", () -> asked.get() > before);
            }
        } finally {
            over = true;
        }
        flood.join();
        int fed = streams.stop(three);
        streams.assertAllIn(Peers.awaitSameRows(HISTORY + fed, three), three);
    }

    /** Names the view that the leader's beacon names, so each question is a good one but for who asks. */
    private void flood(List<PeerProcess> victims, AtomicLong asked) {
        try {
            String view = beacon().split(" ")[3];
            byte[] questions = ("FETCH:" + view + " 1 0\n").repeat(1_000).getBytes(US_ASCII);
            List<Socket> sockets = new ArrayList<>();
            for (PeerProcess victim : victims) {
                sockets.add(connect(victim));
            }
            while (!over) {
                for (Socket socket : sockets) {
                    socket.getOutputStream().write(questions);
                    asked.addAndGet(1_000);
                }
            }
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new AssertionError("a flood that does not reach them shows nothing", e);
        }
    }

    private static Socket connect(PeerProcess victim) throws IOException {
        String address = victim.log().stream().filter(l -> l.contains("Listening on ")).findFirst().orElseThrow()
                .replaceAll(".*Listening on ([^,]+),.*", "$1");
        Socket socket = new Socket(InetAddress.getLoopbackAddress(),
                Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
        socket.getOutputStream().write("HELLO:1 sensors evil/5e450a0000000001@127.0.0.1:9\n".getBytes(US_ASCII));
        socket.getInputStream().read(new byte[1_000]);
        return socket;
    }

    private String beacon() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(peers.broadcastPort()));
            socket.setSoTimeout((int) Await.PATIENCE.toMillis());
            DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
            String text;
            do {
                packet.setLength(2_000);
                socket.receive(packet);
                text = new String(packet.getData(), 0, packet.getLength(), US_ASCII);
            } while (!text.endsWith(" leading"));
            return text;
        }
    }
}
