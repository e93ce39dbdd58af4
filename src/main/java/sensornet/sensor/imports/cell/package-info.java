/** Parses the text of a single cell as a number, a time, a unit or a column title. Start with {@link TimeText}. */
package sensornet.sensor.imports.cell;
