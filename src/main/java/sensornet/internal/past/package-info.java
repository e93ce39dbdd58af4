/**
 * Queries on the logbook's history that read only the events they need. They do not assume that times increase through the file, so wrong
 * clocks and merges do not affect the results. Start with {@link sensornet.internal.past.Past}.
 */
package sensornet.internal.past;
