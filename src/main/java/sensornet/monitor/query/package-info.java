/**
 * Queries the history of one sensor. Start with {@link SensorHistory}.
 *
 * <p>An index beside the sensor's CSV file holds the time range and a summary of the values for each block of rows. Queries can therefore
 * skip most blocks, and take milliseconds even if the history is long.
 */
package sensornet.monitor.query;
