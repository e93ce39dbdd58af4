/**
 * Whether all is well, and which hosts only half work. Features report findings; only this package gives the verdict, and every view shows
 * it. Start with {@link sensornet.internal.health.FindingList}.
 */
package sensornet.internal.health;
