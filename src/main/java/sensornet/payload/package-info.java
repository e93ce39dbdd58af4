/**
 * The one grammar of readings: ids, times, numbers, and the payload that consists of them. Pure functions, without objects on the hot path.
 * Start with {@link sensornet.payload.Payload}.
 */
package sensornet.payload;
