package sensornet.replication.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.base.Counters;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.wire.Codec;
import sensornet.replication.wire.Message;
import sensornet.tls.TestCa;
import sensornet.tls.Tls;

/** Which TLS records the accepting end handles together. The client collects its records, and sends them with one write. */
@FullTier
class TlsBatchesTest {
    private static final TestCa CA = new TestCa("group");

    private final Recorder seen = new Recorder();
    private final List<Integer> batches = new CopyOnWriteArrayList<>();
    /** Null while records are sent at once. */
    private ByteArrayOutputStream collected;
    /** How many more bytes are collected before the channel is full. */
    private int room = Integer.MAX_VALUE;
    private int largestWrite;
    private Listener listener;
    private Socket socket;
    private SSLEngine engine;
    private TlsLayer client;
    private LineInput answers;

    @BeforeEach
    void connect() throws Exception {
        seen.onBatch = batch -> batches.add(batch.size());
        listener = new Listener(Loopback.HOST, 0, "sensors", new Listener.Limits(8, 8, 60_000), new Counters(), new TlsTransport(CA.tls("me")));
        listener.start(new Member(Identity.drawn("me", 1), "127.0.0.1", listener.port()), seen, () -> true);
        socket = new Socket(Loopback.HOST, listener.port());
        socket.setSoTimeout(60_000);
        Sockets.tune(socket);
        Tls tls = CA.tls("a");
        engine = tls.clientEngine(socket);
        client = new TlsLayer(new Collecting(), tls, engine);
        client.shakeHands();
        answers = new LineInput(socket, client.input(), Codec.MAX_LINE);
        say(RawClient.hello("a", 1));
        hearWelcome();
        collected = new ByteArrayOutputStream();
    }

    @AfterEach
    void close() {
        listener.close();
        Sockets.close(socket);
    }

    @Test
    void messagesThatArriveTogetherAreOneBatchThoughEachHasItsOwnRecord() throws Exception {
        sayNumbers(1, 20);
        send(collected.size());
        seen.await("a:ok20");
        assertEquals(List.of(20), batches);
    }

    @Test
    void noMessageWaitsForTheRestOfALaterRecord() throws Exception {
        sayNumbers(1, 3);
        send(collected.size() - 1);
        seen.await("a:ok2");
        send(1);
        seen.await("a:ok3");
        assertEquals(List.of(2, 1), batches);
    }

    @Test
    void noMessageWaitsBehindARecordThatHoldsNone() throws Exception {
        sayNumbers(1, 2);
        askForNewKeys();
        send(collected.size());
        seen.await("a:ok2");
    }

    /** Otherwise the engine would queue an answer, with its cipher, for each of thousands of records in one read. */
    @Test
    void aRequestForNewKeysIsAnsweredBeforeMoreIsDecrypted() throws Exception {
        for (int i = 1; i <= 3; i++) {
            sayNumbers(i, i);
            askForNewKeys();
        }
        say(RawClient.hello("a", 1));
        send(collected.size());
        hearWelcome();
        assertEquals(List.of(1, 1, 1), batches);
    }

    @Test
    void messagesThatArriveWithTheEndOfTlsAreHandled() throws Exception {
        sayNumbers(1, 3);
        client.endOutput();
        client.write(new byte[0]);
        send(collected.size());
        Until.until(() -> listener.connections() == 0, "the connection ends");
        assertEquals(numbers(3), seen.words());
    }

    @Test
    void nothingIsHandledFromAChangedRecordOn() throws Exception {
        sayNumbers(1, 1);
        send(collected.size());
        seen.await("a:ok1");
        sayNumbers(2, 2);
        byte[] changed = collected.toByteArray();
        changed[changed.length - 1] ^= 1;
        collected.reset();
        collected.write(changed);
        sayNumbers(3, 3);
        send(collected.size());
        Until.until(() -> listener.connections() == 0, "the connection ends");
        assertEquals(numbers(1), seen.words());
    }

    /** Lines end anywhere in a record, records anywhere in a read, and all of it is many times what the buffers hold. */
    @Test
    void aLongStreamOfRecordsOfAllSizesArrivesInOrder() throws Exception {
        ByteBuffer all = lines(100_000);
        for (int size = 1; all.position() < all.capacity(); size = size * 7 % 20_011) {
            client.write(all.limit(Math.min(all.capacity(), all.position() + size)));
        }
        sendAllAndExpect(100_000);
    }

    @Test
    void fourRecordsAtMostLeaveWithOneWriteAndWhatItDoesNotTakeFollows() throws Exception {
        ByteBuffer all = lines(100_000);
        room = 0;
        while (!client.write(all)) {
            room = 30_000;
        }
        assertTrue(largestWrite > 4 * 16_384 && largestWrite < 5 * 16_384, largestWrite + " bytes");
        sendAllAndExpect(100_000);
    }

    private static ByteBuffer lines(int last) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        IntStream.rangeClosed(1, last).forEach(i -> lines.writeBytes(Codec.framed(Loopback.number(i))));
        return ByteBuffer.wrap(lines.toByteArray());
    }

    private void sendAllAndExpect(int last) throws IOException {
        send(collected.size());
        socket.shutdownOutput();
        Until.until(() -> listener.connections() == 0, "the connection ends");
        assertTrue(numbers(last).equals(seen.words()), () -> seen.words().size() + " messages arrived");
    }

    private static List<String> numbers(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(i -> "a:ok" + i).toList();
    }

    private void sayNumbers(int first, int last) throws IOException {
        for (int i = first; i <= last; i++) {
            say(Loopback.number(i));
        }
    }

    private void say(Message message) throws IOException {
        client.write(Codec.framed(message));
    }

    private void askForNewKeys() throws IOException {
        engine.beginHandshake();
        client.write(new byte[0]);
    }

    private void hearWelcome() throws Exception {
        assertTrue(answers.next(0), "the connection ended");
        assertInstanceOf(Message.Welcome.class, Codec.decode(answers.buffer(), answers.offset(), answers.length()));
    }

    private void send(int bytes) throws IOException {
        byte[] all = collected.toByteArray();
        collected.reset();
        collected.write(all, bytes, all.length - bytes);
        socket.getOutputStream().write(all, 0, bytes);
    }

    private final class Collecting implements ByteChannel {
        private final ByteChannel real = new StreamChannel(socket);

        @Override
        public int write(ByteBuffer record) throws IOException {
            if (collected == null) {
                return real.write(record);
            }
            largestWrite = Math.max(largestWrite, record.remaining());
            byte[] bytes = new byte[Math.min(room, record.remaining())];
            room -= bytes.length;
            record.get(bytes);
            collected.write(bytes);
            return bytes.length;
        }

        @Override
        public int read(ByteBuffer into) throws IOException {
            return real.read(into);
        }

        @Override
        public boolean isOpen() {
            return real.isOpen();
        }

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}
