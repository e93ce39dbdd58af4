/**
 * Opens the data directories in {@code src/test/resources/releases}, which the releases themselves wrote. Each {@link Scenario} describes
 * one directory, {@link StoreRelease} writes them, and the tests need no git.
 */
package sensornet.process.stored;
