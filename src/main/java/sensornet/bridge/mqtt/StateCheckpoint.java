package sensornet.bridge.mqtt;

import sensornet.client.ReadingProgress;

/**
 * The log position that the retained MQTT states reflect. It is ahead of the published readings while a backlog is sent, and otherwise a
 * little behind them.
 *
 * @param sensors the number of retained states at this position
 */
record StateCheckpoint(String position, int sensors) {
    /** The checkpoint that makes a bridge rebuild the states from the whole log. */
    static final StateCheckpoint NONE = new StateCheckpoint("0", 0);

    /** Parses the output of {@link #text}. Returns {@link #NONE} for any other text. */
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

    /** Returns the progress from which a feed delivers every reading after this checkpoint. */
    ReadingProgress start() {
        ReadingProgress start = new ReadingProgress();
        start.reached(position);
        return start;
    }
}
