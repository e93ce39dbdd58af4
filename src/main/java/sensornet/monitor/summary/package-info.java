/**
 * Schedules and composes daily, weekly and monthly summaries, and schedules drills (test alarms). Start with
 * {@link Summaries}.
 *
 * <p>The schedules and the list of sent summaries are in the replicated logbook, so any member can write a summary that is due. The
 * {@code notify} package delivers it.
 */
package sensornet.monitor.summary;
