package sensornet.sensor.source;

import sensornet.internal.quantity.MissingValues;

/** Recognizes the sentinel numbers that loggers and libraries write for a missing value. */
public final class NoValueCodes {
    private NoValueCodes() {
    }

    /** Returns whether the number stands for a missing value in the column named {@code quantity}. */
    public static boolean is(String number, String quantity) {
        return MissingValues.isKnownCode(number, quantity);
    }
}
