package sensornet.notify.delivery;

/**
 * A value of the logbook, with the time when this peer first saw it and the time when it was written. Both are milliseconds on this peer's
 * own monotonic clock, because the wall clocks of hosts may differ by years. The two are equal unless the peer has missed the event. For
 * example, a peer that starts and finds an alarm of five minutes ago has {@code at} now, and {@code since} five minutes earlier.
 *
 * @param clock the logical clock of its event
 * @param at when this peer first saw it. What is deleted or given up counts from here, so no wrong clock loses a message
 * @param since when it was written: as {@code at}, or earlier by the wall clock if this peer was away. Waits count from here
 */
record Seen<T>(String key, String host, long clock, T value, long at, long since) {
}
