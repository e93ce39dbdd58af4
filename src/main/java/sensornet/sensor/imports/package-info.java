/** Imports files from data loggers and apps into the history. Start with {@link sensornet.sensor.imports.plan.FilePlanner}. */
package sensornet.sensor.imports;
