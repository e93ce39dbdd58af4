/**
 * The protocol's in-memory model of the journal: its sequence numbers and newest entries. Start with
 * {@link JournalState}. This package does no I/O; it requests disk operations as {@link StoreOp}s.
 */
package sensornet.replication.journal;
