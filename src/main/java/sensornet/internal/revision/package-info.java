/** What a peer tells a bridge of an undo. Start with {@link sensornet.internal.revision.Revision}. */
package sensornet.internal.revision;
