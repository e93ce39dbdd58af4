package sensornet.sensor.source;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.file.LiveFiles;
import sensornet.csvfile.SensorFile;
import sensornet.payload.QuantityNames;

/**
 * The sensors of the group's record. Every peer has one CSV file for each, whichever host measures it, so the data directory
 * is the list. Any thread.
 */
public record RecordedIds(Path directory) {
    private static final String SUFFIX = ".csv";
    /** The store uses this name while the usual one is taken, as where file names ignore case. */
    private static final String BESIDE = SUFFIX + LiveFiles.BESIDE;
    /** Some devices send each value in a message of its own. */
    private static final int NEWEST = 200;

    /** @param id a valid sensor id */
    public boolean has(String id) {
        return directory.resolve(id + SUFFIX).toFile().exists() || directory.resolve(id + BESIDE).toFile().exists();
    }

    /** None if the sensor has no file that can be read. */
    Set<String> extraColumns(String id) {
        return read(id, file -> file.columns().stream().filter(QuantityNames::isName).collect(Collectors.toSet()));
    }

    /** The main quantities of which its newest rows have values. */
    Set<Quantity> measured(String id) {
        return read(id, file -> file.newestRows(NEWEST, -1).stream().flatMap(row -> Stream.of(Quantity.values())
                .filter(each -> !row.values().get(each.ordinal()).isEmpty())).collect(Collectors.toSet()));
    }

    private interface Question<T> {
        Set<T> ask(SensorFile file) throws IOException;
    }

    private <T> Set<T> read(String id, Question<T> question) {
        if (!SensorIds.isValid(id) || !has(id)) {
            return Set.of();
        }
        try (SensorFile file = new SensorFile(directory.resolve(id + SUFFIX))) {
            return question.ask(file);
        } catch (IOException e) {
            return Set.of(); // it has just expired, or the store is about to report the disk
        }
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
