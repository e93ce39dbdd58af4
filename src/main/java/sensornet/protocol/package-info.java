/** The door to the protocol, through which every event of the world comes in. Start with {@link sensornet.protocol.PeerProtocol}. */
package sensornet.protocol;
