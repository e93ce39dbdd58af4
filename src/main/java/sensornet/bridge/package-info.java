/**
 * Forwards readings to other systems, with one command each for MQTT and Kafka. Only {@code peer-bridges.jar} contains this package and its
 * libraries, so no outside code depends on it: {@link sensornet.bridge.BridgeCommand} is loaded as a service. Start with
 * {@link sensornet.bridge.common.GroupReader}.
 */
package sensornet.bridge;
