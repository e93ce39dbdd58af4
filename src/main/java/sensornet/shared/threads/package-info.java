/** The threads of shared sensors. What they decide is in {@code sensornet.shared}. */
package sensornet.shared.threads;
