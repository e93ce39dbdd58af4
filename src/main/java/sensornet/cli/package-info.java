/**
 * The program's entry point. It starts a peer or runs a subcommand, prints the help, and defines the exit codes. Every error becomes one
 * line on stderr. Start with {@link PeerCommand}.
 */
package sensornet.cli;
