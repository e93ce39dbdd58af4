package sensornet.status;

/** @deprecated the class of release 0.2.0; use {@link sensornet.query.Pace} */
@Deprecated
public record Pace(long heard, long usualMillis) {
}
