/**
 * Defines and parses the text format of readings: ids, times, numbers, and the payload made of them. It does no I/O, and avoids allocation
 * on the hot path. Start with {@link Payload}.
 */
package sensornet.model.payload;
