package sensornet.sensor.imports.file;

import java.io.IOException;

/** Records that can be read any number of times. */
@FunctionalInterface
public interface RecordSource {
    @FunctionalInterface
    interface Sink {
        void accept(TextRecord record) throws IOException;
    }

    void read(Sink sink) throws IOException;
}
