/** The README's three short tests, which kill a member, kill the leader, and compare the CSV files. */
package sensornet.process.lessons;
