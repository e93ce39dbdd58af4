/** What {@code peer setup} and {@code peer doctor} know of a host: its files, its service, its hardware and its peer. */
package sensornet.cli.setup;
