package sensornet.bridge.common;

/** Kafka lets this bridge write no longer: probably another one has begun to. */
public final class TakenOver extends TargetFailure {
    public TakenOver(String message, Throwable cause) {
        super(message, false, cause);
    }
}
