/**
 * The group's replicated configuration and audit log: rules, acknowledgements, sent messages and names. Start with
 * {@link Logbook}.
 *
 * <p>Every peer stores the logbook as a set of events, separately from the ordered log of readings. Each event names the events that it
 * replaces, so peers reach the same state in whatever order events arrive. See "Logbook replication" in docs/internals/protocol.md.
 */
package sensornet.replication.logbook;
