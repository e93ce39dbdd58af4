/** The entry point for all network, disk, timer and sensor events of the protocol. Start with {@link sensornet.protocol.PeerProtocol}. */
package sensornet.protocol;
