/**
 * What a peer reports about itself: copies of the protocol's state, the story of its views, and the last values of its sensors. All of it
 * is made on request and slows down no reading. Also finds other peers and asks them. Start with {@link sensornet.status.StatusSource}.
 */
package sensornet.status;
