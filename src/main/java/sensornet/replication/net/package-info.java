/**
 * The protocol's network I/O: incoming connections ({@link Listener}), outgoing connections ({@link Links}) and
 * broadcast discovery ({@link Discovery}). Start with {@link Network}.
 *
 * <p>Blocking I/O runs on named daemon threads. The protocol only queues its messages, so it does not block on a socket.
 */
package sensornet.replication.net;
