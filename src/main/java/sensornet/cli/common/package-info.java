/**
 * What the program and all its commands share. It turns the command line, the environment and argument files into one validated
 * {@link sensornet.PeerConfig}. Start with {@link Opt} for a peer's options, or with {@link Subcommand}.
 */
package sensornet.cli.common;
