/**
 * Analyses a series of readings: its reporting interval, gaps and statistics. Start with {@link sensornet.internal.series.UsualInterval}.
 *
 * <p>Alarms, charts and reports share these classes, so that their results agree. The package uses no I/O, threads or clocks.
 */
package sensornet.internal.series;
