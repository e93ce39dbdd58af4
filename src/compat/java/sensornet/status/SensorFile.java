package sensornet.status;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** @deprecated the class of release 0.2.0; use {@link sensornet.csvfile.SensorFile} */
@Deprecated
public final class SensorFile implements Closeable {
    public static final long NO_TIME = sensornet.csvfile.SensorFile.NO_TIME;

    private final sensornet.csvfile.SensorFile target;

    public SensorFile(Path file) throws IOException {
        target = new sensornet.csvfile.SensorFile(file);
    }

    public static long millis(String timestamp) {
        return sensornet.csvfile.SensorFile.millis(timestamp);
    }

    public List<String[]> newest(int most, long since) throws IOException {
        return target.newestRows(most, since).stream().map(row -> Stream.concat(
                Stream.of(Long.toString(row.sequence()), row.timestamp(), row.sensor()), row.values().stream()).toArray(String[]::new))
                .toList();
    }

    public FileChannel channel() {
        return target.channel();
    }

    public List<String> columns() throws IOException {
        return target.columns();
    }

    @Override
    public void close() throws IOException {
        target.close();
    }
}
