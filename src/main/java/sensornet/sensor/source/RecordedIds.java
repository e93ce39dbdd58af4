package sensornet.sensor.source;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * The sensors of the group's record. Every peer has one CSV file for each, whichever host measures it, so the data directory
 * is the list. Any thread.
 */
public record RecordedIds(Path directory) {
    private static final String SUFFIX = ".csv";
    /** The store uses this name while the usual one is taken, as where file names ignore case. */
    private static final String BESIDE = ".csv.beside";

    /** @param id a valid sensor id */
    public boolean has(String id) {
        return directory.resolve(id + SUFFIX).toFile().exists() || directory.resolve(id + BESIDE).toFile().exists();
    }

    /** All ids; reads the directory. */
    public Set<String> list() throws IOException {
        Set<String> ids = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = file.toFile().getName();
                if (name.endsWith(SUFFIX) || name.endsWith(BESIDE)) {
                    ids.add(name.substring(0, name.lastIndexOf(SUFFIX)));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return ids;
    }
}
