/** What a series of readings says: its pace, its gaps and its figures. Pure. Start with {@link sensornet.internal.series.UsualInterval}. */
package sensornet.internal.series;
