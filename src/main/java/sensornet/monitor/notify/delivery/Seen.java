package sensornet.monitor.notify.delivery;

/**
 * A logbook value, with the times when this peer first saw it and when it was written. Both are milliseconds on this peer's steady
 * (monotonic) clock, because the wall clocks of hosts may differ by years. The two are equal unless the peer missed the event. For example,
 * if a peer starts and finds a five-minute-old alarm, {@code at} is now and {@code since} is five minutes earlier.
 *
 * @param clock the logical clock of the event that wrote the value
 * @param at when this peer first saw the value. Alarm messages and summaries age from here, so a wrong wall clock cannot discard them
 * @param since when the value was written, estimated from the wall clock if this peer missed the event. Escalations count from here
 */
record Seen<T>(String key, String host, long clock, T value, long at, long since) {
}
