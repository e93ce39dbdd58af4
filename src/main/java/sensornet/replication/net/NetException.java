package sensornet.replication.net;

import java.io.IOException;

/** The network cannot be used with these options; the message is one line for the user. */
public class NetException extends IOException {
    private static final long serialVersionUID = 1;

    public NetException(String message) {
        super(message);
    }
}
