/**
 * Analyses a series of readings: its reporting interval, gaps and statistics. Start with {@link UsualInterval}.
 *
 * <p>Alarms, charts and reports share these classes, so that their results agree. The package uses no I/O, threads or clocks.
 */
package sensornet.domain.series;
