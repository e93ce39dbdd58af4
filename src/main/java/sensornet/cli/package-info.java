/**
 * From the command line, the environment and argument files to one validated {@link sensornet.PeerConfig}; the logging set-up; exit codes;
 * the commands that look at peers and their data. Every error becomes one line on stderr. Start with {@link sensornet.cli.PeerCommand}.
 */
package sensornet.cli;
