/** Stores calibration offsets, certificates and due dates in the logbook. Start with {@link Calibration}. */
package sensornet.domain.calibration;
