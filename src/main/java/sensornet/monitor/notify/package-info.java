/**
 * Notifies people of alarms. Start with {@link Notifier}.
 *
 * <p>Decisions are separate from I/O. The {@code delivery} package is pure logic on the logbook, and decides which host sends which message
 * when. The {@code channel} package calls the notification services. This package provides the threads that connect the two.
 */
package sensornet.monitor.notify;
