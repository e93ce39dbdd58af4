/** Which probe a sensor was at which time, and what held for it then. See "A sensor has a history" in docs/names.md. */
package sensornet.internal.timeline;
