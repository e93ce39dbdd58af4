/**
 * Reports a peer's own status: its protocol state, its past views and elections, and its disk space. Start with
 * {@link StatusSource}. Snapshots are taken only on request and at a limited rate, so that clients do not slow down
 * readings.
 */
package sensornet.monitor.status;
