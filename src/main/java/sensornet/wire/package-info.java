/**
 * Defines the messages between peers as a sealed family of records, and the thread-safe codec for their text format. Does no I/O. Start
 * with {@link sensornet.wire.Message}.
 */
package sensornet.wire;
