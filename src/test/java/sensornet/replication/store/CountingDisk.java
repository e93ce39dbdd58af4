package sensornet.replication.store;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import sensornet.replication.store.disk.DiskFile;

/** Counts the bytes that are read of each file. */
final class CountingDisk extends MemoryDisk {
    private final Map<String, Long> bytes = new HashMap<>();

    void reset() {
        bytes.clear();
    }

    /** Of all files whose names begin so. */
    long bytesRead(String prefix) {
        return bytes.entrySet().stream().filter(file -> file.getKey().startsWith(prefix)).mapToLong(Map.Entry::getValue).sum();
    }

    @Override
    public DiskFile open(String name) throws IOException {
        DiskFile file = super.open(name);
        return new DiskFile() {
            @Override
            public int read(long pos, byte[] buf, int off, int len) throws IOException {
                int n = file.read(pos, buf, off, len);
                bytes.merge(name, (long) Math.max(0, n), Long::sum);
                return n;
            }

            @Override
            public long size() throws IOException {
                return file.size();
            }

            @Override
            public void append(byte[] buf, int off, int len) throws IOException {
                file.append(buf, off, len);
            }

            @Override
            public void truncate(long size) throws IOException {
                file.truncate(size);
            }

            @Override
            public void force() throws IOException {
                file.force();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }
}
