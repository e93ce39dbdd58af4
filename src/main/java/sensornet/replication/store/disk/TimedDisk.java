package sensornet.replication.store.disk;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** A disk that measures how long it takes to write and force something to it. Everything else is passed on unchanged. */
public final class TimedDisk implements Disk {
    private static final long LONG_FORCE_NANOS = 100_000_000;

    private final Disk disk;
    private final LongAdder forces = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    /** Apart, since the system's cache can keep appends quick while every force is slow. */
    private final WriteTimes appendTimes = new WriteTimes();
    private final WriteTimes forceTimes = new WriteTimes();
    private volatile Runnable afterLongForce = () -> { };

    public TimedDisk(Disk disk) {
        this.disk = disk;
    }

    /** Sets the listener that runs after each force of a tenth of a second or more, on the thread that has forced. */
    public void afterLongForce(Runnable listener) {
        afterLongForce = listener;
    }

    /** How many times something was forced. Any thread. */
    public long forces() {
        return forces.sum();
    }

    /** How many nanoseconds all of this took together. Any thread. */
    public long forceNanos() {
        return nanos.sum();
    }

    /** No API. Whether at least half of the latest writes took a second or more. Any thread. */
    public boolean isSlow() {
        return appendTimes.isSlow() || forceTimes.isSlow();
    }

    private interface Force {
        void run() throws IOException;
    }

    private void timed(Force force) throws IOException {
        long start = System.nanoTime();
        force.run();
        long took = System.nanoTime() - start;
        nanos.add(took);
        forceTimes.add(took);
        forces.increment();
        if (took >= LONG_FORCE_NANOS) {
            afterLongForce.run();
        }
    }

    @Override
    public DiskFile open(String name) throws IOException {
        DiskFile file = disk.open(name);
        return new DiskFile() {
            @Override
            public long size() throws IOException {
                return file.size();
            }

            @Override
            public int read(long pos, byte[] buf, int off, int len) throws IOException {
                return file.read(pos, buf, off, len);
            }

            @Override
            public void append(byte[] buf, int off, int len) throws IOException {
                long start = System.nanoTime();
                file.append(buf, off, len);
                appendTimes.add(System.nanoTime() - start);
            }

            @Override
            public void truncate(long size) throws IOException {
                file.truncate(size);
            }

            @Override
            public void force() throws IOException {
                timed(file::force);
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public boolean exists(String name) throws IOException {
        return disk.exists(name);
    }

    @Override
    public long length(String name) throws IOException {
        return disk.length(name);
    }

    @Override
    public long openFileLimit() {
        return disk.openFileLimit();
    }

    @Override
    public void restore() throws IOException {
        disk.restore();
    }

    @Override
    public long free() throws IOException {
        return disk.free();
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public long count(String suffix) throws IOException {
        return disk.count(suffix);
    }

    @Override
    public boolean isUsable(String name) throws IOException {
        return disk.isUsable(name);
    }

    @Override
    public List<String> unusable(String suffix) throws IOException {
        return disk.unusable(suffix);
    }

    @Override
    public boolean vacate(String name, String aside) throws IOException {
        return disk.vacate(name, aside);
    }

    @Override
    public List<String> taken(String suffix) {
        return disk.taken(suffix);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void forceDirectory() throws IOException {
        timed(disk::forceDirectory);
    }

    @Override
    public String toString() {
        return disk.toString();
    }
}
