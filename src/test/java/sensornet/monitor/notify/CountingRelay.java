package sensornet.monitor.notify;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import sensornet.base.Threads;

/**
 * Stands before an older ntfy, and adds what it does since 2.37: a 429 names a wait of 5 s, and each answer from 400 up counts against the
 * address. It forgets one every 6 s, and would ban the address above 100.
 */
public final class CountingRelay implements AutoCloseable {
    private static final double FORGET_NANOS = 6e9;
    private static final int MAX_LINE = 200;

    private final ServerSocket socket = new ServerSocket(0, 200, InetAddress.getByName("127.0.0.1"));
    private final int ntfyPort;
    private double count;
    private double highest;
    private int tooMany;
    private long countedAt = System.nanoTime();

    public CountingRelay(NtfyServer ntfy) throws IOException {
        ntfyPort = Integer.parseInt(ntfy.address().split(":")[1]);
        Threads.start("relay", this::accept);
    }

    public String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private void accept() {
        try {
            while (!socket.isClosed()) {
                Socket client = socket.accept();
                Threads.start("relay-answer", () -> relay(client));
            }
        } catch (IOException e) {
            // It was closed.
        }
    }

    /** A peer makes one request on a connection. */
    private void relay(Socket client) {
        try (client; Socket server = new Socket("127.0.0.1", ntfyPort)) {
            Threads.start("relay-request", () -> passOn(client, server));
            String line = statusLine(server.getInputStream());
            int status = Integer.parseInt(line.split(" ")[1]);
            note(status);
            client.getOutputStream().write((line + (status == 429 ? "Retry-After: 5\r\n" : "")).getBytes(ISO_8859_1));
            server.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            // One side has gone, and the other sees its connection close.
        }
    }

    private static void passOn(Socket client, Socket server) {
        try (server) {
            client.getInputStream().transferTo(server.getOutputStream());
        } catch (IOException e) {
            // As above.
        }
    }

    private static String statusLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        while (line.indexOf("\n") < 0) {
            int next = in.read();
            if (next < 0 || line.length() > MAX_LINE) {
                throw new IOException("no status line");
            }
            line.append((char) next);
        }
        return line.toString();
    }

    private synchronized void note(int status) {
        long now = System.nanoTime();
        count = Math.max(0, count - (now - countedAt) / FORGET_NANOS) + (status >= 400 ? 1 : 0);
        countedAt = now;
        highest = Math.max(highest, count);
        tooMany += status == 429 ? 1 : 0;
    }

    public synchronized double highestCount() {
        return highest;
    }

    /** How often the server has answered 429. */
    public synchronized int tooMany() {
        return tooMany;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
