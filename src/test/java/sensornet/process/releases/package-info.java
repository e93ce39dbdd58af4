/** Compares the current build with earlier releases, to check the promises of docs/internals/compatibility.md. */
package sensornet.process.releases;
