package sensornet.sensor.source;

/** Recognizes the sentinel numbers that loggers and libraries write for a missing value. */
public final class NoValueCodes {
    private NoValueCodes() {
    }
}
