package sensornet.http;

import java.io.IOException;

/** Tells the user in one line why a {@link Change} failed. A command exits with code 2 for HTTP status 400, otherwise with 1. */
public final class ChangeRefused extends IOException {
    private static final long serialVersionUID = 1;

    private final int status;

    public ChangeRefused(int status, String line) {
        super(line);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
