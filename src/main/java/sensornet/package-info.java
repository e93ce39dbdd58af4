/**
 * Assembles and runs one peer of a serverless, distributed sensor system. Start with {@link sensornet.Peer}, which assembles the
 * components that record readings. {@code PeerServices} adds everything derived from them, such as alarms and history queries.
 *
 * <p>The protocol's packages are pure: they use no sockets, files, threads or clocks. In dependency order, they are {@code model} (basic
 * types), {@code wire} (message encoding), {@code journal} (the journal's state), {@code group} (elections, rounds, joining and merging)
 * and {@code order} (total ordering within a view). They request I/O through {@link sensornet.replication.group.Effects}, and receive events through
 * {@link sensornet.replication.group.PeerEvents} and {@link sensornet.replication.journal.StoreEvents}. {@code docs/internals/protocol.md} explains the protocol.
 */
package sensornet;
