package sensornet.bridge.mqtt;

import sensornet.client.ReadingProgress;

/**
 * Up to where the retained states include the record. It lags behind the progress of the readings while a backlog is sent, so the
 * next bridge reads from here, and sends only the readings that are new.
 *
 * @param sensors how many retained states there were
 */
record StateCheckpoint(String position, int sensors) {
    /** The states are rebuilt from the whole record. */
    static final StateCheckpoint NONE = new StateCheckpoint("0", 0);

    /** {@link #NONE} for anything that {@link #text} did not write. */
    static StateCheckpoint parse(String text) {
        if (!text.matches("\\d{1,9} [0-9a-z.-]{1,512}")) {
            return NONE;
        }
        String position = text.substring(text.indexOf(' ') + 1);
        try {
            ReadingProgress.parse(new StateCheckpoint(position, 0).start().text());
            return new StateCheckpoint(position, Integer.parseInt(text.substring(0, text.indexOf(' '))));
        } catch (IllegalArgumentException e) {
            return NONE;
        }
    }

    String text() {
        return sensors + " " + position;
    }

    /** For a feed that gives every reading after this. */
    ReadingProgress start() {
        ReadingProgress start = new ReadingProgress();
        start.reached(position);
        return start;
    }
}
