package sensornet.notify.delivery;

/**
 * A value of the logbook, with times on this peer's own monotonic clock: the clocks of hosts may differ by years.
 *
 * @param clock the logical clock of its event
 * @param at when this peer first saw it. What is deleted or given up counts from here, so no wrong clock loses a message
 * @param since when it was written: as {@code at}, or earlier by the wall clock if this peer was away. Waits count from here
 */
record Seen<T>(String key, String host, long clock, T value, long at, long since) {
}
