package sensornet.alarm;

import java.util.List;

/** A sensor that at least one rule names, with all its ids. */
final class WatchedSensor {
    final String name;
    /** All that it had when the names last changed. */
    List<String> ids = List.of();
    /** The id that reported last. */
    String id;
    /** The start of the peer that took its last reading; empty while all came from the files, which do not say. */
    String origin = "";
    /** The number of the last reading taken, so that one which was read from the files does not count again. */
    long sequence;
    List<Track> tracks = List.of();

    WatchedSensor(String name, String id) {
        this.name = name;
        this.id = id;
    }

    /** Empty if it is not known. */
    String host() {
        return origin.substring(0, Math.max(0, origin.indexOf('/')));
    }

    /** Null if no rule is about that quantity. */
    Track track(String quantity) {
        return tracks.stream().filter(track -> track.rules.quantity().equals(quantity)).findAny().orElse(null);
    }
}
