/**
 * The messages between peers: one sealed family of records, and the codec that turns them into text. Pure and thread-safe. Start with
 * {@link sensornet.wire.Message}.
 */
package sensornet.wire;
