/**
 * Puts the readings of a view in one total order. It contains the leader's sequencer, each member's replica, and the outbox of readings not
 * yet in the journal. It does no I/O, and runs under the {@link sensornet.replication.group.GroupView} monitor. Start with
 * {@link Sequencer}.
 */
package sensornet.replication.order;
