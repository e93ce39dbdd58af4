package sensornet.replication.net;

/** The interface exists, but has no address yet that other peers could use. This may change at any moment. */
public final class NoAddressYet extends NetException {
    private static final long serialVersionUID = 1;

    NoAddressYet(String message) {
        super(message);
    }
}
