package sensornet.bridge.mqtt;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Relays connections to a broker, and delivers the broker's packets that contain a given text one by one, each after a delay. */
final class DelayingRelay implements AutoCloseable {
    private final String text;
    private final long delayMs;
    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    DelayingRelay(int brokerPort, String text, long delayMs) throws IOException {
        this.text = text;
        this.delayMs = delayMs;
        untilClosed(server, () -> {
            Socket client = server.accept();
            Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
            untilClosed(broker, () -> send(packet(client), broker));
            AtomicLong due = new AtomicLong(System.nanoTime());
            untilClosed(client, () -> deliver(packet(broker), client, due));
            return null;
        });
    }

    private Object deliver(byte[] packet, Socket client, AtomicLong due) {
        boolean isDelayed = new String(packet, StandardCharsets.ISO_8859_1).contains(text);
        long now = System.nanoTime();
        long at = isDelayed ? due.updateAndGet(last -> Math.max(last, now) + delayMs * 1_000_000) : now;
        return timer.schedule(() -> send(packet, client), at - now, TimeUnit.NANOSECONDS);
    }

    private static Object send(byte[] packet, Socket to) throws IOException {
        to.getOutputStream().write(packet);
        return null;
    }

    private static byte[] packet(Socket from) throws IOException {
        DataInputStream in = new DataInputStream(from.getInputStream());
        ByteArrayOutputStream packet = new ByteArrayOutputStream();
        packet.write(in.readUnsignedByte());
        int length = 0;
        int digit = 0x80;
        for (int shift = 0; digit >= 0x80; shift += 7) {
            digit = in.readUnsignedByte();
            packet.write(digit);
            length |= (digit & 0x7f) << shift;
        }
        packet.write(in.readNBytes(length));
        return packet.toByteArray();
    }

    private static void untilClosed(Closeable socket, Callable<Object> step) {
        Thread.startVirtualThread(() -> {
            try (socket) {
                while (true) {
                    step.call();
                }
            } catch (Exception e) {
                // One side has closed its connection.
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
        timer.shutdownNow();
    }
}
