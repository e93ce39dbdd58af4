/** The shared fixtures of the process tests, which are in the subpackages. */
package sensornet.process;
