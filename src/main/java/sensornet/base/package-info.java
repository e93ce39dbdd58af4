/**
 * General utilities for threads, timers and logging, with more in the subpackages {@code text}, {@code file} and {@code host}. They depend
 * on no other Sensornet package, so every layer can use them. Start with {@link sensornet.base.Threads}.
 */
package sensornet.base;
