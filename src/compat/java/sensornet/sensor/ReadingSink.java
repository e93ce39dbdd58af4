package sensornet.sensor;

/** @deprecated the type of release 0.1.0; use {@link sensornet.sensor.source.ReadingSink} */
@Deprecated
@FunctionalInterface
public interface ReadingSink {
    void put(byte[] payloads, int count) throws InterruptedException;
}
