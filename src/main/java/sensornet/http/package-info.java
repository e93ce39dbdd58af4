/**
 * A peer's HTTP server: the dashboard, status, metrics, readings, and the routes that change the logbook. Start with
 * {@link sensornet.http.PeerPages}, which lists all routes.
 *
 * <p>The server runs on its own threads, and the protocol never calls this package. {@link sensornet.http.HttpFront} bounds the number of
 * connections, threads and waiting requests.
 */
package sensornet.http;
