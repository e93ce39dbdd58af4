package sensornet.feed;

/** Identifies the rows that were imported from files, ignoring undone imports. Such rows are never live, whatever their timestamps. */
@FunctionalInterface
public interface ImportedRows {
    ImportedRows NONE = (sensor, millis) -> false;

    /** Returns whether the sensor's row at this time (ms since 1970) was imported. Called for every reading, so it must not block. */
    boolean contains(String sensor, long millis);
}
