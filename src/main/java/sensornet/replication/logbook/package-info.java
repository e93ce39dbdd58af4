/**
 * The group's replicated configuration and audit log: rules, acknowledgements, sent messages and names. Start with
 * {@link Logbook}.
 *
 * <p>Every peer stores the logbook as a set of events, separately from the ordered log of readings. Each event names the events that it
 * replaces, so peers reach the same state in whatever order events arrive. See "Logbook replication" in docs/internals/protocol.md.
 *
 * <p>{@link Past} queries the history, and reads only the events that it needs. It does not assume that times increase through the file, so
 * wrong clocks and merges do not affect the results.
 */
package sensornet.replication.logbook;
