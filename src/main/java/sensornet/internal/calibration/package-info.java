/**
 * Offsets, certificates and due dates of sensors, as the logbook holds them. Start with {@link sensornet.internal.calibration.Calibration}.
 */
package sensornet.internal.calibration;
