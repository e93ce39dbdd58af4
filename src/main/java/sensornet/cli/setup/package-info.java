/**
 * Implements {@code peer setup}, which configures a host, and {@code peer doctor}, which diagnoses it. Start with
 * {@link sensornet.cli.setup.SetupCommand}, or with {@link sensornet.cli.setup.Checkup} for doctor.
 *
 * <p>Setup works in phases, so that an interrupted run does not leave half-edited options. It edits the options in memory
 * ({@code HostOptions}), asks the user to confirm any losses ({@code SetupLosses}), and then writes the files. Only then does it start the
 * peer and apply names and limits through ordinary {@code peer} commands ({@code SetupStart}).
 */
package sensornet.cli.setup;
