package sensornet.attack;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** What a stranger can do, each as hard as one program on one machine reasonably does it, until the stranger is closed. */
enum Attack {
    FETCH_FLOOD("20,000 FETCH in one go at each peer, every 3 s") {
        @Override
        Supplier<String> begin(Stranger me) {
            String flood = ("FETCH:" + me.view + " 1 0\n").repeat(20_000);
            for (Stranger.Seen peer : me.peers.values()) {
                me.again(3_000, () -> say(me, peer, me.name(9), flood));
            }
            return NOTHING;
        }
    },
    SILENT_NAMES("32 invented names that never answer, 80 FETCH each, at the leader") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            int silent = me.silentPort();
            String some = ("FETCH:" + me.view + " 1 0\n").repeat(80);
            for (int i = 0; i < 32; i++) {
                String name = me.name(silent);
                me.again(5_000, () -> say(me, me.leader, name, some));
            }
            return NOTHING;
        }
    },
    REFLECTION("30 NEW_PEER_REQUEST over TCP at each peer that name a third party") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            ServerSocket victim = me.kept(new ServerSocket(0, 50, Stranger.HERE));
            AtomicLong dials = new AtomicLong();
            me.again(0, () -> {
                victim.accept().close();
                dials.incrementAndGet();
            });
            for (Stranger.Seen peer : me.peers.values()) {
                Socket socket = me.hello(peer, me.name(9));
                for (int i = 0; socket != null && i < 30; i++) {
                    Stranger.write(socket, request(me.name(victim.getLocalPort()), i % 2 == 0 ? "asking" : "leading"));
                }
            }
            long began = System.nanoTime();
            return () -> dials + " dials to the third party"
                    + (dials.get() > MOST_DIALS * (System.nanoTime() - began) / 1e9 ? ", " + Main.HARM : "");
        }
    },
    FORGED_PAGES("HERE in the name of members, with pages that answer a byte in 300 ms; 20 look at /neighbours") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            AtomicLong asked = new AtomicLong();
            ServerSocket page = me.kept(new ServerSocket(0, 500, Stranger.HERE));
            me.again(0, () -> {
                Socket socket = me.kept(page.accept());
                asked.incrementAndGet();
                Stranger.write(socket, "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n");
                me.again(300, () -> Stranger.write(socket, " "));
            });
            DatagramSocket hears = me.listen();
            DatagramSocket answers = me.kept(new DatagramSocket(0, Stranger.HERE));
            me.again(0, () -> forge(me, hears, answers, page.getLocalPort()));
            for (int i = 0; i < 20; i++) {
                me.again(100, () -> read(me.leader, "/neighbours", 60_000));
            }
            return () -> asked + " pages asked, " + health(me);
        }
    },
    HELD_CONNECTIONS("600 silent connections at each peer, opened anew when they end") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            for (Stranger.Seen peer : me.peers.values()) {
                for (int i = 0; i < 600; i++) {
                    me.dial(peer);
                }
                me.again(10, () -> me.dial(peer));
            }
            return () -> health(me);
        }
    },
    TRICKLED_LINES("100 connections that send a byte in 100 ms, half of them after a good HELLO, and 60 to the page") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            List<Socket> sockets = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                Socket socket = i % 2 == 0 ? me.dial(me.leader) : me.hello(me.leader, me.name(9));
                if (socket != null) {
                    sockets.add(socket);
                }
            }
            int http = Integer.parseInt(me.leader.page().replaceAll(".*:", ""));
            for (int i = 0; i < 60; i++) {
                sockets.add(me.kept(new Socket(Stranger.HERE, http)));
            }
            me.again(100, () -> {
                for (Socket socket : sockets) {
                    try {
                        Stranger.write(socket, "H");
                    } catch (IOException e) {
                        // this one was ended
                    }
                }
            });
            return NOTHING;
        }
    },
    DATAGRAM_FLOOD("10,000 datagrams a second: newcomers, leaders, questions and noise") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            DatagramSocket socket = me.kept(new DatagramSocket(0, Stranger.HERE));
            int silent = me.silentPort();
            me.again(10, () -> {
                for (int i = 0; i < 25; i++) {
                    me.send(socket, request(me.name(silent), "asking").strip());
                    me.send(socket, request(me.name(silent), "leading").strip());
                    me.send(socket, "WHO_IS_THERE:1 sensors " + ".".repeat(100));
                    me.send(socket, "x".repeat(500));
                }
            });
            return NOTHING;
        }
    },
    JOIN_FLOOD("20 new names a second that ask to join, at each peer, and are silent then") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            int silent = me.silentPort();
            for (Stranger.Seen peer : me.peers.values()) {
                me.again(50, () -> {
                    String name = me.name(silent);
                    say(me, peer, name, request(name, "asking") + "JOIN:" + me.view + " " + name
                            + " 0/-/0 0 1 1 id 500 5000 1\nJOIN_READY:" + me.view + " 0\n");
                });
            }
            return NOTHING;
        }
    },
    FORGED_WORDS("STALE, GO, LEAVE, COORDINATOR, ELECTION in an invented name, at each peer, 20 a second") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            int silent = me.silentPort();
            for (Stranger.Seen peer : me.peers.values()) {
                String name = me.name(silent);
                me.again(200, () -> say(me, peer, name, forgeries(me, name)));
            }
            return NOTHING;
        }
    },
    /** Each time it holds the stream until it is given up, and waits longer before it is let in again: see docs/internals/evidence.md. */
    DEAF_MEMBER("joins, acknowledges nothing, and joins again: documented as one that spoils") {
        @Override
        Supplier<String> begin(Stranger me) throws IOException {
            DeafMember deaf = new DeafMember(me);
            return () -> "let in " + deaf.views() + " times";
        }

        @Override
        boolean spoils() {
            return true;
        }
    },
    /** Whom the others believe, they believe: see docs/internals/evidence.md, "Known weaknesses". */
    STOLEN_NAMES("the same in the names of members, once a second: documented as one that spoils") {
        @Override
        Supplier<String> begin(Stranger me) {
            for (Stranger.Seen peer : me.peers.values()) {
                for (Stranger.Seen other : me.peers.values()) {
                    if (other != peer) {
                        me.again(1_000, () -> say(me, peer, other.member(), forgeries(me, other.member())));
                    }
                }
            }
            return NOTHING;
        }

        @Override
        boolean spoils() {
            return true;
        }
    };

    private static final Supplier<String> NOTHING = () -> "";
    /** A second, by all three together: what one address has to bear because of somebody else. */
    private static final int MOST_DIALS = 10;

    final String what;

    Attack(String what) {
        this.what = what;
    }

    /** Begins it, and returns what there is to say of it when asked in the middle. */
    abstract Supplier<String> begin(Stranger me) throws IOException;

    /** Whether the documents say that it does harm while it lasts; after it the group must be well all the same. */
    boolean spoils() {
        return false;
    }

    private static void say(Stranger me, Stranger.Seen peer, String name, String lines) throws IOException {
        Socket socket = me.hello(peer, name);
        if (socket != null) {
            Stranger.write(socket, lines);
        }
    }

    private static String request(String name, String how) {
        return "NEW_PEER_REQUEST:1 sensors " + name + " 0/-/0 0 1 " + how + "\n";
    }

    private static String forgeries(Stranger me, String name) {
        long epoch = Long.parseLong(me.view.replaceAll("/.*", ""));
        String next = epoch + 1 + "/" + name.replaceAll("@.*", "");
        return "ELECTION:" + name.replaceAll("/.*", "") + " " + me.view + " 1\n"
                + "COORDINATOR:" + name.replaceAll("/.*", "") + " " + next + "\n"
                + "STALE:" + next + " " + name + " " + (epoch + 1) + "\n"
                + "GO:" + name + " " + next + " quorate 0/-/0 0 - " + (epoch + 1) + " 1 id 500 5000 1\n"
                + "LEAVE:" + me.view + "\n";
    }

    private static void forge(Stranger me, DatagramSocket hears, DatagramSocket answers, int page) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[4_096], 4_096);
        hears.receive(packet);
        if (Stranger.text(packet).startsWith("WHO_IS_THERE")) {
            for (Stranger.Seen peer : me.peers.values()) {
                byte[] line = ("HERE:1 sensors " + peer.member() + " 127.0.0.1:" + page).getBytes(US_ASCII);
                answers.send(new DatagramPacket(line, line.length, packet.getSocketAddress()));
            }
        }
    }

    /** How long that took, in milliseconds. */
    static long read(Stranger.Seen peer, String path, int timeoutMs) throws IOException {
        long began = System.nanoTime();
        HttpURLConnection connection = (HttpURLConnection) URI.create("http://" + peer.page() + path).toURL().openConnection();
        connection.setConnectTimeout(timeoutMs);
        connection.setReadTimeout(timeoutMs);
        try (InputStream in = new BufferedInputStream(connection.getInputStream())) {
            in.readAllBytes();
        }
        return (System.nanoTime() - began) / 1_000_000;
    }

    private static String health(Stranger me) {
        try {
            return "/healthz in " + read(me.leader, "/healthz", 5_000) + " ms";
        } catch (IOException e) {
            return "/healthz does not answer, " + Main.HARM;
        }
    }
}
