/** How the memory of the logbook is divided among its kinds. Pure. Start with {@link sensornet.internal.capacity.LogbookShare}. */
package sensornet.internal.capacity;
