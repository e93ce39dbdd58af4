package sensornet.bridge.mqtt;

import sensornet.bridge.common.TargetFailure;

/** Thrown if the broker rejects a message for its size. A retry would only duplicate the readings before that message. */
final class MessageTooLarge extends TargetFailure {
    private static final long serialVersionUID = 1;

    MessageTooLarge(String message, Throwable cause) {
        super(message, true, cause);
    }
}
