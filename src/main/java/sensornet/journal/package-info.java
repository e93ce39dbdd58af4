/**
 * The protocol's in-memory model of the journal: its sequence numbers and newest entries. Start with
 * {@link sensornet.journal.JournalState}. This package does no I/O; it requests disk operations as {@link sensornet.journal.StoreOp}s.
 */
package sensornet.journal;
