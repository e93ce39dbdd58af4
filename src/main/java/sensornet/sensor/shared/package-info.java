/**
 * Implements {@code shared=true}, where several hosts read the same sensor and each reading should be recorded once. Each host decides
 * independently what to submit, and prefers a duplicate to a lost reading.
 *
 * <p>Start with {@link PollTurn}, which handles polled sources. {@link HeldCopies} handles sources that
 * send by themselves. The classes do no I/O, and are not thread-safe unless noted. Times are milliseconds on this host's monotonic clock.
 */
package sensornet.sensor.shared;
