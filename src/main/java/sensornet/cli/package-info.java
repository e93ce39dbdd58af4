/**
 * Turns the command line, the environment and argument files into one validated {@link sensornet.PeerConfig}. It also sets up logging,
 * defines the exit codes and runs the subcommands. Every error becomes one line on stderr. Start with {@link sensornet.cli.PeerCommand}.
 */
package sensornet.cli;
