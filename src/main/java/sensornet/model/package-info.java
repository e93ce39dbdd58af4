/** The terms of the protocol as values: peers, views, entries. Immutable and thread-safe. Start with {@link sensornet.model.View}. */
package sensornet.model;
