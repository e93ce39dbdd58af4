/**
 * Tools that know nothing of peers: threads and logs here, and {@code text}, {@code file} and {@code host}. Start with
 * {@link sensornet.base.Threads}.
 */
package sensornet.base;
