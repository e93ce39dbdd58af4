/** The protocol's value types, such as peers, views and entries. Immutable and thread-safe. Start with {@link sensornet.model.View}. */
package sensornet.model;
