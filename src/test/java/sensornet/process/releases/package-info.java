/** Compares the current build with earlier releases, to check the promises of docs/compatibility.md. */
package sensornet.process.releases;
