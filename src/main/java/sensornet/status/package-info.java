/**
 * What a peer reports about itself: copies of the protocol's state, and the story of its views. All of it is made on request and slows
 * down no reading. Start with {@link sensornet.status.StatusSource}.
 */
package sensornet.status;
