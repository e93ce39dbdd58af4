package sensornet.feed;

/** Knows which rows were imported from files. They are never live, whatever their times say. An undone import does not count. */
@FunctionalInterface
public interface ImportedRows {
    ImportedRows NONE = (sensor, millis) -> false;

    /** Whether a row of that sensor and time (milliseconds since 1970) was imported. Asked for every reading; must not block. */
    boolean contains(String sensor, long millis);
}
