package sensornet.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.Fuse;
import sensornet.base.Threads;
import sensornet.tls.Tls;

/**
 * Serves HTTP and HTTPS on one port. In a group with a key, phones use HTTP, which needs no CA, and commands use TLS, so that an attacker
 * cannot pose as a peer and collect a token. A JDK server supports only one of the two protocols, so two servers listen on loopback. This
 * class relays each connection to one of them, depending on whether its first byte starts a TLS handshake.
 */
final class SharedPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedPort.class);
    /** Connections are limited because each one uses two threads. */
    private static final int MAX_CONNECTIONS = 64;
    /** Prevents one client from using all connections. A browser opens six. */
    private static final int MAX_PER_ADDRESS = 24;
    private static final int FIRST_BYTE_MS = 10_000;
    private static final long STALLED_NANOS = 30_000_000_000L;
    private static final int BUFFER = 16 * 1024;

    private final ServerSocket port;
    private final Counters counters;
    /** Maps each client's socket to its connection to the loopback server. */
    private final Map<Socket, Socket> relayed = new ConcurrentHashMap<>();

    SharedPort(InetSocketAddress at, Counters counters) throws IOException {
        this.counters = counters;
        port = new ServerSocket(at.getPort(), 0, at.getAddress());
    }

    InetSocketAddress address() {
        return new InetSocketAddress(port.getInetAddress(), port.getLocalPort());
    }

    void start(InetSocketAddress plain, InetSocketAddress secure) {
        Threads.start("http-accept", () -> {
            while (!port.isClosed()) {
                try {
                    admit(port.accept(), plain, secure);
                } catch (IOException e) {
                    LOG.debug("accepting on {}: {}", port, e.toString());
                    Threads.sleep(100); // The process has probably run out of file descriptors.
                }
            }
        });
    }

    /** Returns the real client's address, given the remote address that a loopback server sees for a relayed connection. */
    InetAddress client(InetSocketAddress seen) {
        return relayed.entrySet().stream().filter(e -> seen.equals(e.getValue().getLocalSocketAddress()))
                .map(e -> e.getKey().getInetAddress()).findFirst().orElse(seen.getAddress());
    }

    private void admit(Socket client, InetSocketAddress plain, InetSocketAddress secure) throws IOException {
        if (relayed.size() >= MAX_CONNECTIONS
                || relayed.keySet().stream().filter(c -> c.getInetAddress().equals(client.getInetAddress())).count() >= MAX_PER_ADDRESS) {
            counters.count("http_too_many_connections");
            client.close();
            return;
        }
        Socket server = new Socket();
        relayed.put(client, server);
        Threads.start("http-relay", () -> {
            try (client; server) {
                relay(client, server, plain, secure);
            } catch (IOException e) {
                LOG.debug("{}: {}", client, e.toString());
            } finally {
                relayed.remove(client);
            }
        });
    }

    /** Copies bytes both ways. After the first byte, the server's timeouts apply; only a client that stops reading is timed out here. */
    private static void relay(Socket client, Socket server, InetSocketAddress plain, InetSocketAddress secure) throws IOException {
        client.setSoTimeout(FIRST_BYTE_MS);
        int first = client.getInputStream().read();
        if (first < 0) {
            return;
        }
        client.setSoTimeout(0);
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        server.connect(first == Tls.HANDSHAKE_RECORD ? secure : plain, FIRST_BYTE_MS);
        server.getOutputStream().write(first);
        Threads.start("http-relay-in", () -> {
            try {
                client.getInputStream().transferTo(server.getOutputStream());
                server.shutdownOutput();
            } catch (IOException e) {
                closeQuietly(server);
            }
        });
        InputStream answers = server.getInputStream();
        byte[] buffer = new byte[BUFFER];
        for (int n = answers.read(buffer); n > 0; n = answers.read(buffer)) {
            try (Fuse stalled = Fuse.lit(client, System.nanoTime() + STALLED_NANOS)) {
                client.getOutputStream().write(buffer, 0, n);
            }
        }
    }

    private static void closeQuietly(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            LOG.debug("closing {}", socket, e);
        }
    }

    @Override
    public void close() {
        closeQuietly(port);
        relayed.keySet().forEach(SharedPort::closeQuietly);
    }
}
