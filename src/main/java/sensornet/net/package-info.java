/**
 * The protocol's network I/O: incoming connections ({@link sensornet.net.Listener}), outgoing connections ({@link sensornet.net.Links}) and
 * broadcast discovery ({@link sensornet.net.Discovery}). Start with {@link sensornet.net.Network}.
 *
 * <p>Blocking I/O runs on named daemon threads. The protocol only queues its messages, so it does not block on a socket.
 */
package sensornet.net;
