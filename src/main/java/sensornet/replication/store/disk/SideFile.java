package sensornet.replication.store.disk;

import java.io.IOException;

/** A new file beside the journal. It gets its name only when it is complete and forced. */
public final class SideFile implements AutoCloseable {
    /** The ending of unfinished files. If a crash leaves one, the next start deletes it. */
    public static final String TEMP = ".tmp";
    private final Disk disk;
    private final String name;
    private final DiskFile file;
    private final Bytes buffer = new Bytes(1024);

    public SideFile(Disk disk, String name) throws IOException {
        this.disk = disk;
        this.name = name;
        disk.delete(name + TEMP);
        this.file = disk.open(name + TEMP);
    }

    /** The first free name of this kind: prefix and a number. */
    public static String nextName(Disk disk, String prefix) throws IOException {
        return prefix + (lastNumber(disk, prefix) + 1);
    }

    private static long lastNumber(Disk disk, String prefix) throws IOException {
        long highest = 0;
        for (String name : disk.list()) {
            highest = Math.max(highest, number(name, prefix));
        }
        return highest;
    }

    /** The number in such a name, 0 if it is not one. */
    public static long number(String name, String prefix) {
        String digits = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
        return digits.matches("[1-9][0-9]{0,6}") ? Long.parseLong(digits) : 0;
    }

    /** The buffer to write into. It is written to the file when it is full. */
    public Bytes buffer() throws IOException {
        if (buffer.size > 256 * 1024) {
            flush();
        }
        return buffer;
    }

    /** Copies the other file from {@code offset} to its end. */
    public void copy(DiskFile from, long offset) throws IOException {
        byte[] block = new byte[64 * 1024];
        long at = offset;
        for (int n = from.read(at, block, 0, block.length); n >= 0; n = from.read(at, block, 0, block.length)) {
            buffer().put(block, 0, n);
            at += n;
        }
    }

    /** Bytes written up to now. */
    public long size() throws IOException {
        return file.size() + buffer.size;
    }

    /** Forces the content so far: for a large file, all at the end would take too long. */
    public void force() throws IOException {
        flush();
        file.force();
    }

    private void flush() throws IOException {
        file.append(buffer.buf, 0, buffer.size);
        buffer.clear();
    }

    /** Forces the content, and gives it its name. */
    public void finish() throws IOException {
        finish(true);
    }

    /** The same with a name that was not known before. */
    public void finish(String newName) throws IOException {
        finish(newName, true);
    }

    public void finish(boolean force) throws IOException {
        finish(name, force);
    }

    private void finish(String newName, boolean force) throws IOException {
        if (force) {
            force();
        }
        flush();
        file.close();
        disk.rename(name + TEMP, newName);
        if (force) {
            disk.forceDirectory();
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
