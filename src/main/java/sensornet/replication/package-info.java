/**
 * The replicated log, which puts the readings of all hosts into one order and stores them on every host. Start with {@link PeerProtocol},
 * the entry point for all network, disk, timer and sensor events. docs/internals/protocol.md explains the protocol.
 *
 * <p>The protocol's packages are pure: they use no sockets, files, threads or clocks. In dependency order, they are {@code wire} (message
 * encoding), {@code journal} (the journal's state), {@code group} (elections, rounds, joining and merging) and {@code order} (total
 * ordering within a view). They request I/O through {@link sensornet.replication.group.Effects}, which {@code net} and {@code store}
 * perform.
 */
package sensornet.replication;
