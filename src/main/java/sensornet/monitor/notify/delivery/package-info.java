/**
 * Decides which host sends which notification, and when. Start with {@link Delivery}.
 *
 * <p>Hosts coordinate through the logbook. Each host publishes its channels in an <i>offer</i>. On each channel one host has the
 * <i>turn</i> to send, and records what it has sent, so another host can take over at any time. A <i>target</i> is a short hash that
 * identifies a destination without revealing its address.
 *
 * <p>The package has no I/O, threads or clocks of its own. The caller passes in the time and makes the requests. Unless noted otherwise,
 * times are milliseconds on this host's steady (monotonic) clock.
 */
package sensornet.monitor.notify.delivery;
