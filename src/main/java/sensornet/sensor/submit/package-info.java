/** Submits readings for callers that wait for confirmation, and detects duplicates. Start with {@link Submitter}. */
package sensornet.sensor.submit;
