package sensornet.bench;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The floor: the least that three processes must do to have one order of all readings in CSV files everywhere. The last
 * one numbers the blocks it gets and sends each to all. No acknowledgement, no view, no failure handling, no copy but
 * the CSV files: it guarantees nothing, and stops for good when one of them stops.
 *
 * <p>In the mode {@code acked} nobody writes a row before everybody has said that it has the reading: the least that
 * safe delivery needs. In the mode {@code forced} each process first writes everything that has come to a bare file, and forces it.
 *
 * <p>{@code FloorPeer id dataDirectory host port id,id,... plain|acked|forced}: the last of the ids is the sequencer, at that address.
 */
final class FloorPeer {
    private static final long PATIENCE_NANOS = 20_000_000_000L;
    private static final int MOST_UNFORCED = 65_536;
    private final RowWriter rows;
    private final List<String> ids;
    private final List<OutputStream> members = new ArrayList<>();
    private final boolean acked;
    /** Blocks that are still to be forced; null unless the mode is {@code forced}. */
    private final BlockingQueue<Held> unforced;
    private final Path dir;
    private long nextSequence = 1;
    /** Blocks that not everybody has yet, in order. Guarded by {@link #members}. */
    private final Deque<Held> held = new ArrayDeque<>();
    /** The last sequence number that each member has, and then the one that the sequencer has forced. Guarded by {@link #members}. */
    private long[] has = {};

    private record Held(long first, long last, byte[] block) {
    }

    private FloorPeer(Path dir, List<String> ids, String mode) throws IOException {
        this.dir = dir;
        this.ids = ids;
        acked = !mode.equals("plain");
        unforced = mode.equals("forced") ? new ArrayBlockingQueue<>(MOST_UNFORCED) : null;
        rows = new RowWriter(dir, 64);
    }

    public static void main(String[] args) throws Exception {
        List<String> ids = Arrays.asList(args[4].split(","));
        FloorPeer peer = new FloorPeer(Path.of(args[1], args[0]), ids, args[5]);
        InetSocketAddress sequencer = new InetSocketAddress(args[2], Integer.parseInt(args[3]));
        if (args[0].equals(ids.get(ids.size() - 1))) {
            peer.lead(sequencer);
        } else {
            peer.follow(sequencer);
        }
        Thread.currentThread().join();
    }

    private void ready() {
        System.out.println("Updated group view: view_id=1 leader=" + ids.get(ids.size() - 1) + " members=" + ids);
    }

    // ---- the sequencer

    private void lead(InetSocketAddress at) throws IOException {
        try (ServerSocket server = new ServerSocket(at.getPort(), 50, at.getAddress())) {
            List<Socket> sockets = new ArrayList<>();
            while (sockets.size() < ids.size() - 1) {
                Socket socket = server.accept();
                socket.setTcpNoDelay(true);
                sockets.add(socket);
                members.add(socket.getOutputStream());
            }
            has = new long[sockets.size() + (unforced == null ? 0 : 1)];
            force(last -> acknowledged(sockets.size(), last));
            // One empty block tells everybody that all are here.
            order(new byte[0]);
            ready();
            for (int i = 0; i < sockets.size(); i++) {
                int member = i;
                start("order", () -> receive(sockets.get(member), (first, block) -> {
                    if (first > 0) {
                        acknowledged(member, first);
                    } else {
                        order(block);
                    }
                }));
            }
            start("stdin", () -> read(this::order));
        }
    }

    private void order(byte[] block) throws IOException {
        int count = InputBlocks.countLines(block);
        try {
            synchronized (members) {
                byte[] frame = frame(nextSequence, block);
                for (OutputStream member : members) {
                    member.write(frame);
                }
                hold(nextSequence, count, block);
                nextSequence += count;
            }
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    private void acknowledged(int member, long last) throws IOException, InterruptedException {
        synchronized (members) {
            long before = Arrays.stream(has).min().orElseThrow();
            has[member] = last;
            long all = Arrays.stream(has).min().orElseThrow();
            if (all > before) {
                byte[] frame = frame(all, new byte[0]);
                for (OutputStream other : members) {
                    other.write(frame);
                }
                write(all);
            }
        }
    }

    // ---- the others

    private void follow(InetSocketAddress sequencer) throws IOException {
        Socket socket = dial(sequencer);
        socket.setTcpNoDelay(true);
        OutputStream out = socket.getOutputStream();
        force(last -> out.write(frame(last, new byte[0])));
        start("rows-in", () -> receive(socket, (first, block) -> {
            if (block.length > 0) {
                int count = InputBlocks.countLines(block);
                hold(first, count, block);
                if (acked && unforced == null) {
                    out.write(frame(first + count - 1, new byte[0]));
                }
            } else if (has.length == 0) {
                has = new long[1];
                ready();
                start("stdin", () -> read(lines -> out.write(frame(0, lines))));
            } else {
                write(first);
            }
        }));
    }

    /** The sequencer may not listen yet. */
    private static Socket dial(InetSocketAddress sequencer) throws IOException {
        long until = System.nanoTime() + PATIENCE_NANOS;
        while (true) {
            Socket socket = new Socket();
            try {
                socket.connect(sequencer);
                return socket;
            } catch (IOException e) {
                socket.close();
                if (System.nanoTime() > until) {
                    throw e;
                }
                WaitUntil.nap();
            }
        }
    }

    // ---- both

    private void hold(long first, int count, byte[] block) throws InterruptedException {
        if (acked) {
            Held next = new Held(first, first + count - 1, block);
            held.add(next);
            if (unforced != null) {
                unforced.add(next);
            }
        } else {
            rows.put(block, 0, block.length, first);
        }
    }

    private void write(long upTo) throws InterruptedException {
        while (!held.isEmpty() && held.peek().last <= upTo) {
            Held next = held.poll();
            rows.put(next.block, 0, next.block.length, next.first);
        }
    }

    /** On a thread of its own, so that neither new blocks nor rows wait for the disk. */
    private void force(Acknowledgement forced) {
        if (unforced == null) {
            return;
        }
        start("force", () -> {
            try (FileChannel file = FileChannel.open(dir.resolve("journal"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                while (true) {
                    List<Held> batch = new ArrayList<>(List.of(unforced.take()));
                    unforced.drainTo(batch);
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                    batch.forEach(each -> bytes.writeBytes(each.block));
                    file.write(ByteBuffer.wrap(bytes.toByteArray()));
                    file.force(false);
                    forced.upTo(batch.get(batch.size() - 1).last);
                }
            }
        });
    }

    private interface Acknowledgement {
        void upTo(long last) throws IOException, InterruptedException;
    }

    private interface BlockSink {
        void take(byte[] block) throws IOException, InterruptedException;
    }

    private interface FrameSink {
        void take(long first, byte[] block) throws IOException, InterruptedException;
    }

    private interface Work {
        void run() throws Exception;
    }

    private static void read(BlockSink sink) throws IOException, InterruptedException {
        InputBlocks blocks = new InputBlocks(System.in);
        for (byte[] block = blocks.next(); block != null; block = blocks.next()) {
            sink.take(block);
        }
    }

    private static void receive(Socket socket, FrameSink sink) throws IOException, InterruptedException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 128 * 1024));
        while (true) {
            long first = in.readLong();
            byte[] block = new byte[in.readInt()];
            in.readFully(block);
            sink.take(first, block);
        }
    }

    private static byte[] frame(long first, byte[] block) {
        return ByteBuffer.allocate(12 + block.length).putLong(first).putInt(block.length).put(block).array();
    }

    /** Whatever goes wrong ends the process: nobody is to measure half a group. */
    private static void start(String name, Work work) {
        new Thread(() -> {
            try {
                work.run();
            } catch (Exception e) {
                e.printStackTrace();
                Runtime.getRuntime().halt(1);
            }
        }, name).start();
    }
}
