/** Runs the threads for shared sensors. The decision logic is in {@code sensor.shared}. Start with {@link PeerSharing}. */
package sensornet.sensor.shared.threads;
