/**
 * The edge to the network: the accepted connections ({@link sensornet.net.Listener}), the dialled ones ({@link sensornet.net.Links}) and
 * broadcast discovery ({@link sensornet.net.Discovery}), on named daemon threads. Start with {@link sensornet.net.Network}.
 */
package sensornet.net;
