/** How the memory of the logbook is divided among its kinds. Pure. */
package sensornet.internal.capacity;
