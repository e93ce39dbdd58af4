package sensornet.replication.store.disk;

import java.io.IOException;
import java.util.List;
import sensornet.replication.csvfile.PageSums;

/**
 * One flat directory of files. {@code toString()} names it for people. Used by one thread at a time.
 */
public interface Disk {
    /** The ending of a foreign file that was moved out of the way. */
    String REPLACED = ".replaced";

    /** Opens for reading and appending; created empty if it is missing. */
    DiskFile open(String name) throws IOException;

    boolean exists(String name) throws IOException;

    /** The size of the file that has this name now, which may not be the one that is open; -1 if there is none. */
    long length(String name) throws IOException;

    /** How many more bytes fit. */
    default long free() throws IOException {
        return Long.MAX_VALUE;
    }

    /** How many files and sockets the process may have open; 0 if that is not known. */
    default long openFileLimit() {
        return 0;
    }

    /** The names of all files, sorted. */
    List<String> list() throws IOException;

    /** How many names have that ending. Unlike {@link #list}, it need not hold them in memory. */
    default long count(String suffix) throws IOException {
        return list().stream().filter(name -> name.endsWith(suffix)).count();
    }

    /** False if something has that name that cannot be written, such as a read-only file or a directory. */
    default boolean isUsable(String name) throws IOException {
        return true;
    }

    /** The names with that ending that are not usable, sorted, and those that are {@linkplain #taken taken}. */
    default List<String> unusable(String suffix) throws IOException {
        return List.of();
    }

    /**
     * Renames whatever has that name, if anything has it. If that is impossible, {@code name} leads to another file until a later call
     * succeeds.
     *
     * @return whether the name is free, or has its own file again
     */
    default boolean vacate(String name, String aside) throws IOException {
        if (exists(name)) {
            rename(name, aside);
        }
        return true;
    }

    /** The names with that ending that lead to another file, because what has them cannot be moved. */
    default List<String> taken(String suffix) {
        return List.of();
    }

    /** The CSV files in which a reader has found other bytes than were written, until they are replaced. Never waits. */
    default List<String> damaged() {
        return List.of();
    }

    /** The checksums against which reads of that CSV file are checked; null if this disk checks none. */
    default PageSums sums(String name) {
        return null;
    }

    /** Deletes the file if it exists. */
    void delete(String name) throws IOException;

    /** Renames, atomically replacing {@code to}, even if that is open. */
    void rename(String from, String to) throws IOException;

    /** Makes creations, deletions and renames up to now survive a power cut. */
    void forceDirectory() throws IOException;

    /**
     * Makes the directory and its lock file again, if somebody has removed or renamed them.
     *
     * @throws IOException also if another process has the directory by now
     */
    void restore() throws IOException;
}
