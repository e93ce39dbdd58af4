package sensornet.sensor.listen;

/** Thrown to answer a request with an HTTP error status. The message is a one-line explanation for the sender. */
final class Rejection extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    Rejection(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    int status() {
        return status;
    }
}
