package sensornet.bridge.mqtt;

import sensornet.bridge.common.TargetFailure;

/** Where publications go, in their order. */
public interface Publisher {
    /** Sends one. Waits while too many are not yet acknowledged. */
    void send(Publication publication) throws TargetFailure;

    /** Waits until all that were sent are acknowledged. */
    void settle() throws TargetFailure;
}
