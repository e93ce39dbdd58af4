/**
 * What a peer serves over HTTP, on threads of its own: its page, its state, metrics, readings, and the routes that change the logbook. The
 * protocol calls nothing here. Start with {@link sensornet.http.PeerPages}.
 */
package sensornet.http;
