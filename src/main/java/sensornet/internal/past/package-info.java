/**
 * Questions about the logbook's history that read only the events they need. See "Questions about the past" in docs/protocol.md. Start with
 * {@link sensornet.internal.past.Past}.
 */
package sensornet.internal.past;
