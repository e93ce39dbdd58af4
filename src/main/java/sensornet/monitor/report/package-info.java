/**
 * Generates the output of {@code peer report}: each sensor's daily statistics, excursions and gaps, as printable HTML or as CSV. Start with
 * {@link SensorReport}.
 *
 * <p>Each sensor's readings are streamed in time order into one summary per quantity. Limits come from the logbook's history, so readings
 * are checked against the rules that applied at the time. Only a sensor's first rule applies retroactively.
 */
package sensornet.monitor.report;
