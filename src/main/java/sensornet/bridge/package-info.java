/**
 * Forwards readings to other systems, with one command each for MQTT and Kafka. Only {@code peer-bridges.jar} contains this package and its
 * libraries, so no outside code depends on it. Start with {@link BridgeCommand}, which is loaded as a service.
 */
package sensornet.bridge;
