package sensornet.bridge.mqtt;

import sensornet.bridge.TargetFailure;

/** The broker does not take a message of this size. Another attempt would only repeat the readings before it. */
final class MessageTooLarge extends TargetFailure {
    private static final long serialVersionUID = 1;

    MessageTooLarge(String message, Throwable cause) {
        super(message, true, cause);
    }
}
