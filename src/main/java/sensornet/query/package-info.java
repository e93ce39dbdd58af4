/**
 * Answers questions about the history of one sensor, in milliseconds even if the record is long: an index beside its CSV file has the times
 * and a summary of the values for each block of rows. Start with {@link sensornet.query.SensorHistory}.
 */
package sensornet.query;
