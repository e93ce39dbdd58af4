/**
 * Implements group membership and leadership: the bully election, view changes, joining, merging and failure detection. Start with
 * {@link GroupView}, whose monitor guards all protocol state.
 *
 * <p>Every new view is agreed in a {@code Round}. The package has no sockets, files, threads or clocks: it receives messages and the time
 * as events, and queues its actions through {@link Effects}. The simulation can therefore run the same classes.
 */
package sensornet.replication.group;
