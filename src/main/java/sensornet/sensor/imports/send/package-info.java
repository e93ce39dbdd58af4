/** Sorts imported rows, compares them with the history, and declares and submits the new ones. Start with {@link Transfer}. */
package sensornet.sensor.imports.send;
