/** Whether all is well. Features report findings; only this package gives the verdict, and every view shows it. */
package sensornet.internal.health;
