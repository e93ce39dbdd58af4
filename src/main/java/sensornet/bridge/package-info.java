/**
 * Hands readings on to other systems; one command for each. Only {@code peer-bridges.jar} has this package and its libraries, and nothing
 * outside it uses it: {@link sensornet.bridge.BridgeCommand} is found as a service. Start with {@link sensornet.bridge.GroupReader}.
 */
package sensornet.bridge;
