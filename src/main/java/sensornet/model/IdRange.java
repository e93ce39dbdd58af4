package sensornet.model;

/** The logbook events of one origin with the counters {@code first} to {@code last}, both included. */
public record IdRange(long origin, long first, long last) {
}
