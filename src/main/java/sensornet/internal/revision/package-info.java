/** Notifies bridges of undone imports. Start with {@link sensornet.internal.revision.Revision}. */
package sensornet.internal.revision;
