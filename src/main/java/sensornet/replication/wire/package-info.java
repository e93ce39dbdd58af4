/**
 * Defines the messages between peers as a sealed family of records, and the thread-safe codec for their text format. Does no I/O. Start
 * with {@link Message}.
 */
package sensornet.replication.wire;
