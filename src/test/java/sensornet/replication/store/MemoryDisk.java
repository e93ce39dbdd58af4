package sensornet.replication.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import sensornet.base.file.WindowsFiles;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.disk.Disk;
import sensornet.replication.store.disk.DiskFile;

/**
 * A disk in memory that knows what was forced: content by {@link DiskFile#force}, names by {@link #forceDirectory}. It
 * crashes, fills up and fails on demand. Deterministic; one thread at a time.
 *
 * <p>Unless it is told otherwise, it follows Windows' rules for open files, which are the stricter ones. As on the real disk,
 * {@link WindowsFiles} then takes several steps for one change, and a crash may come between them.
 */
public class MemoryDisk implements Disk {

    /** What a crash costs. */
    public enum Loss {
        /** Nothing: only the process died. */
        NONE,
        /** Of everything that was not forced, a random part: the power failed. */
        UNFORCED,
        /** The whole directory. */
        ALL
    }

    public interface Work {
        void run() throws IOException;
    }

    private interface Undo {
        void run();
    }

    /** A file's content, whatever its name is. */
    private static final class Node {
        long badSector = Long.MIN_VALUE;
        byte[] content = new byte[256];
        int size;
        /** The forced content is content[0..forced) and then this, which was cut off since. */
        int forced;
        byte[] cutForced = {};
        int handles;
        /** The name that it blocks until it is closed, if it was deleted. */
        String deletedAs;
        /** Another program holds it until this time of {@link MemoryDisk#pausedMs}. */
        long heldUntil;

        void truncate(int to) {
            if (to < forced) {
                byte[] more = new byte[forced - to + cutForced.length];
                System.arraycopy(content, to, more, 0, forced - to);
                System.arraycopy(cutForced, 0, more, forced - to, cutForced.length);
                cutForced = more;
                forced = to;
            }
            size = Math.min(size, to);
        }

        void append(byte[] buf, int off, int len) {
            if (content.length - size < len) {
                content = Arrays.copyOf(content, Math.max(content.length * 2, size + len));
            }
            System.arraycopy(buf, off, content, size, len);
            size += len;
        }

        void force() {
            forced = size;
            cutForced = new byte[0];
        }

        void loseUnforced(RandomGenerator random) {
            if (cutForced.length > 0 && random.nextBoolean()) {
                // The truncation did not reach the disk, nor did anything after it.
                size = forced;
                append(cutForced, 0, cutForced.length);
            } else if (size > forced) {
                int keep = forced + random.nextInt(size - forced + 1);
                if (random.nextInt(3) == 0) {
                    Arrays.fill(content, keep, size, (byte) 0);
                    size = keep + random.nextInt(size - keep + 1);
                } else {
                    size = keep;
                }
            }
            force();
        }
    }

    private static final int SECTOR = 4_096;
    private final TreeMap<String, Node> files = new TreeMap<>();
    /** How to take back what happened to names since the directory was forced, oldest first. */
    private final List<Undo> undo = new ArrayList<>();
    private int generation;
    private long bytesLeft = Long.MAX_VALUE;
    private long changesLeft = Long.MAX_VALUE;
    private boolean failReads;
    private boolean failWrites;
    private boolean ignoresFlushes;
    private long changes;
    private long flushes;
    private int openFiles;
    private int mostOpenFiles;
    private final WindowsSteps steps = new WindowsSteps();
    private final WindowsFiles windows = new WindowsFiles(steps, 5_000);
    private final List<Node> deletedButOpen = new ArrayList<>();
    private boolean isWindows = true;
    /** Time passes only while somebody waits for a file. */
    private long pausedMs;
    private int scanMs;
    private String heldNext;

    public MemoryDisk followWindows(boolean follow) {
        isWindows = follow;
        return this;
    }

    // ---- faults

    /** Another program holds the file for so long, and shares it with nobody who comes later. */
    public void hold(String name, long millis) {
        files.get(name).heldUntil = pausedMs + millis;
    }

    /** Another program takes the file for good, between two steps of a change. */
    public void holdAfterNextRename(String name) {
        heldNext = name;
    }

    /** A virus scanner holds each file for so long after it was closed or renamed. */
    public void scanFor(int millis) {
        scanMs = millis;
    }

    /** The process dies or the power fails. Open files are of no use any more; failures end. */
    public void crash(RandomGenerator random, Loss loss) {
        generation++;
        openFiles = 0;
        changesLeft = Long.MAX_VALUE;
        failReads = false;
        failWrites = false;
        if (loss == Loss.ALL) {
            files.clear();
        } else if (loss == Loss.UNFORCED) {
            // Names change in order: what is lost is the newest part of the changes.
            int lost = random.nextInt(undo.size() + 1);
            for (int i = 0; i < lost; i++) {
                undo.remove(undo.size() - 1).run();
            }
            files.values().forEach(f -> f.loseUnforced(random));
        }
        if (loss != Loss.NONE) {
            undo.clear();
        }
        recover();
    }

    /** What {@link DataDirectory#lock} does before anything is opened. */
    private void recover() {
        deletedButOpen.clear();
        files.values().forEach(node -> node.handles = 0);
        try {
            for (String leftover : files.keySet().stream().filter(WindowsFiles::isLeftover).toList()) {
                windows.recover(leftover);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Appends that would take more than this many bytes from now on write what fits, and fail. */
    public void fillUp(long bytes) {
        bytesLeft = bytes;
    }

    /** After this many further changes (appends, truncations, names, forces) everything fails, until the crash. */
    public void stopAfter(long furtherChanges) {
        changesLeft = furtherChanges;
    }

    /** Runs the work as on a cheap card, which reports the flush of a file as done and keeps the data in its cache. */
    public void withIgnoredFlushes(Work work) throws IOException {
        ignoresFlushes = true;
        try {
            work.run();
        } finally {
            ignoresFlushes = false;
        }
    }

    public void failReads(boolean fail) {
        failReads = fail;
    }

    /** The sector with that byte cannot be read any more, for as long as this file exists. */
    public void failSector(String name, long at) {
        files.get(name).badSector = at - at % SECTOR;
    }

    public void failWrites(boolean fail) {
        failWrites = fail;
    }

    // ---- for tests to look at

    /** The content now, null if there is no such file. */
    public byte[] content(String name) {
        Node node = files.get(name);
        return node == null ? null : Arrays.copyOf(node.content, node.size);
    }

    /** Replaces or creates a file behind the store's back, forced. */
    public void put(String name, byte[] content) {
        Node node = new Node();
        node.append(content, 0, content.length);
        node.force();
        files.put(name, node);
    }

    /** Changes bytes of a file in place, so that a process which has it open reads them. */
    public void rot(String name, byte[] sameLength) {
        System.arraycopy(sameLength, 0, files.get(name).content, 0, files.get(name).size);
    }

    /** All files as they are now, as a backup copies them. */
    public Map<String, byte[]> backup() {
        Map<String, byte[]> copy = new TreeMap<>();
        files.keySet().forEach(name -> copy.put(name, content(name)));
        return copy;
    }

    /** Nothing else is on the disk afterwards. No process may run. */
    public void restore(Map<String, byte[]> backup) {
        files.clear();
        undo.clear();
        backup.forEach(this::put);
    }

    /** Removes a name behind the store's back; who has the file open goes on with it. */
    public void remove(String name) {
        files.remove(name);
    }

    /** How many changes there have been; between two of them a crash makes no difference. */
    public long changes() {
        return changes;
    }

    /** The most files that were ever open at once. */
    public int mostOpenFiles() {
        return mostOpenFiles;
    }

    // ---- Disk

    /** How often a file or the directory has been forced. */
    public long flushes() {
        return flushes;
    }

    private void change() throws IOException {
        changes++;
        if (changesLeft-- <= 0) {
            throw new IOException("stopped");
        }
        if (failWrites) {
            throw new IOException("Input/output error");
        }
    }

    private void put(String name, Node node) {
        Node before = node == null ? files.remove(name) : files.put(name, node);
        undo.add(() -> {
            if (before == null) {
                files.remove(name);
            } else {
                files.put(name, before);
            }
        });
    }

    @Override
    public DiskFile open(String name) throws IOException {
        if (isWindows) {
            windows.patiently(() -> steps.reach(name));
        }
        if (!files.containsKey(name)) {
            change();
            put(name, new Node());
        }
        openFiles++;
        mostOpenFiles = Math.max(mostOpenFiles, openFiles);
        return new Handle(files.get(name));
    }

    @Override
    public boolean exists(String name) {
        return files.containsKey(name);
    }

    @Override
    public long length(String name) {
        return files.containsKey(name) ? files.get(name).size : -1;
    }

    @Override
    public void restore() {
    }

    @Override
    public List<String> list() {
        return files.keySet().stream().filter(name -> !WindowsFiles.isDeleted(name)).toList();
    }

    @Override
    public void delete(String name) throws IOException {
        if (isWindows) {
            windows.delete(name);
        } else {
            unlink(name);
        }
    }

    private void unlink(String name) throws IOException {
        if (files.containsKey(name)) {
            change();
            put(name, (Node) null);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        if (isWindows) {
            windows.replace(from, to);
        } else {
            relink(from, to);
        }
    }

    private void relink(String from, String to) throws IOException {
        change();
        Node node = files.get(from);
        if (node == null) {
            throw new IOException(from + " does not exist");
        }
        Node before = files.put(to, node);
        files.remove(from);
        undo.add(() -> {
            files.put(from, node);
            if (before == null) {
                files.remove(to);
            } else {
                files.put(to, before);
            }
        });
    }

    @Override
    public void forceDirectory() throws IOException {
        change();
        flushes++;
        undo.clear();
    }

    @Override
    public String toString() {
        return "memory";
    }

    /** Refuses with the exceptions that a Windows JDK throws. */
    private final class WindowsSteps implements WindowsFiles.Steps {
        private long numbers;

        /** Null if the name is free. */
        Node reach(String name) throws IOException {
            if (deletedButOpen.stream().anyMatch(node -> name.equals(node.deletedAs))) {
                throw new AccessDeniedException(name);
            }
            Node node = files.get(name);
            if (node != null && node.heldUntil > pausedMs) {
                throw new FileSystemException(name, null, "Freigabeverletzung");
            }
            return node;
        }

        @Override
        public boolean isFile(String name) {
            return files.containsKey(name);
        }

        @Override
        public void move(String from, String to) throws IOException {
            reach(from);
            Node target = files.get(to);
            if (target != null && (target.handles > 0 || target.heldUntil > pausedMs)) {
                throw new AccessDeniedException(from, to, null);
            }
            reach(to);
            relink(from, to);
            hold(to, scanMs);
            if (heldNext != null) {
                hold(heldNext, Integer.MAX_VALUE);
                heldNext = null;
            }
        }

        @Override
        public void remove(String name) throws IOException {
            Node node = reach(name);
            unlink(name);
            if (node != null && node.handles > 0) {
                node.deletedAs = name;
                deletedButOpen.add(node);
            }
        }

        @Override
        public long fresh() {
            return numbers++;
        }

        @Override
        public boolean pause(int millis) {
            pausedMs += millis;
            return true;
        }
    }

    private final class Handle implements DiskFile {
        private final Node node;
        private final int opened = generation;
        private boolean closed;

        Handle(Node node) {
            this.node = node;
            node.handles++;
        }

        private void check() throws IOException {
            if (closed || opened != generation) {
                throw new IOException("the file was closed");
            }
        }

        @Override
        public long size() throws IOException {
            check();
            return node.size;
        }

        @Override
        public int read(long pos, byte[] buf, int off, int len) throws IOException {
            check();
            if (failReads || pos <= node.badSector + SECTOR - 1 && pos + len > node.badSector && pos < node.size) {
                throw new IOException("Input/output error");
            }
            if (pos >= node.size) {
                return -1;
            }
            int n = (int) Math.min(len, node.size - pos);
            System.arraycopy(node.content, (int) pos, buf, off, n);
            return n;
        }

        @Override
        public void append(byte[] buf, int off, int len) throws IOException {
            check();
            if (changesLeft == 0) {
                node.append(buf, off, len / 2);
            }
            change();
            int fits = (int) Math.min(len, bytesLeft);
            node.append(buf, off, fits);
            if (bytesLeft != Long.MAX_VALUE) {
                bytesLeft -= fits;
            }
            if (fits < len) {
                throw new IOException("No space left on device");
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            check();
            change();
            node.truncate((int) size);
        }

        @Override
        public void force() throws IOException {
            check();
            if (ignoresFlushes) {
                return;
            }
            change();
            flushes++;
            node.force();
        }

        @Override
        public void close() {
            if (!closed && opened == generation) {
                openFiles--;
                node.heldUntil = Math.max(node.heldUntil, pausedMs + scanMs);
                if (--node.handles == 0) {
                    deletedButOpen.remove(node);
                }
            }
            closed = true;
        }
    }
}
