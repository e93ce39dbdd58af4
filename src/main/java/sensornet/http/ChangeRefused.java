package sensornet.http;

import java.io.IOException;

/** Why a {@link Change} is not done, in one line for the user. With status 400 a command ends with 2, otherwise with 1. */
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
