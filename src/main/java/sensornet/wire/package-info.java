/**
 * Defines the messages between peers as a sealed family of records, and the codec for their text format. Thread-safe and free of I/O. Start
 * with {@link sensornet.wire.Message}.
 */
package sensornet.wire;
