package sensornet.cli.common;

/** Wrong usage: one line that says what is wrong, with which value, and what to do. Exit code 2. */
public final class UsageException extends Exception {
    public UsageException(String message) {
        super(message);
    }
}
