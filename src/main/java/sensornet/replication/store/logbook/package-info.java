/** Stores the logbook on disk. Start with {@link LogbookFile}, and see "Logbook replication" in docs/internals/protocol.md. */
package sensornet.replication.store.logbook;
