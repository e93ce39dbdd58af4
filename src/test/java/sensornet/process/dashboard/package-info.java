/** Tests the dashboard of real peers in a real browser. */
package sensornet.process.dashboard;
