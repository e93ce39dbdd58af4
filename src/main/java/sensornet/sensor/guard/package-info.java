/**
 * Protects the history from sensors that fail, hang or report wrong values. Provides timeouts, retries and range checks, and logs each
 * problem in only a few lines. Start with {@link GuardedPoll}.
 */
package sensornet.sensor.guard;
