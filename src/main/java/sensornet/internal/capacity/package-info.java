/** Divides the logbook's memory into quotas by event kind. Uses no I/O, threads or clocks. Start with {@link LogbookShare}. */
package sensornet.internal.capacity;
