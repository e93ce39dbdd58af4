/** Tests that real peers keep one leader and one order of readings while they join, pause, crash and restart. */
package sensornet.process.replication;
