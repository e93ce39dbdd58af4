/** Tests that real peers raise alarms, and that their messages reach the right people. */
package sensornet.process.alarms;
