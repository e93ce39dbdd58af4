/** The entry point for all network, disk, timer and sensor events of the protocol. Start with {@link PeerProtocol}. */
package sensornet.replication;
