package sensornet.process.commands;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import sensornet.client.PeerFinder;
import sensornet.process.Lan;

class PeerFinderIT {

    /** {@code ip addr add 10.77.0.1/24 dev eth0} without {@code brd +}. The system then says 0.0.0.0, which leads to no peer. */
    @Test
    void peersAreFoundWhereTheAddressWasAddedWithoutItsBroadcast() {
        try (Lan lan = new Lan(1)) {
            lan.ip(1, "addr flush dev $");
            lan.ip(1, "addr add " + Lan.address(1) + "/24 dev $");
            lan.run(1, Question.class);
        }
    }

    /** Listens as a peer of that network does, and asks as {@code status} does. */
    static final class Question {
        private Question() {
        }

        public static void main(String[] args) throws IOException {
            try (DatagramSocket peer = new DatagramSocket(new InetSocketAddress("10.77.0.255", 0))) {
                PeerFinder.find("sensors", peer.getLocalPort(), 1, member -> true, all -> true);
                peer.setSoTimeout(5_000);
                peer.receive(new DatagramPacket(new byte[2_048], 2_048));
            }
        }
    }
}
