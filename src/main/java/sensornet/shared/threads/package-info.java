/** Runs the threads for shared sensors. The decision logic is in {@code sensornet.shared}. Start with {@link PeerSharing}. */
package sensornet.shared.threads;
