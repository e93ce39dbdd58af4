/**
 * General utilities for threads, timers and logging, with more in the subpackages {@code text}, {@code file} and {@code host}. They know
 * nothing about peers, so every layer can use them. Start with {@link sensornet.base.Threads}.
 */
package sensornet.base;
