/**
 * Sources that read a child process's output. The process runs at each interval ({@code exec}) or continuously ({@code follow},
 * {@code serial}, {@code bluetooth}). Start with {@link sensornet.sensor.program.FollowSource}.
 *
 * <p>A continuous process is restarted when it exits, with exponential backoff if it keeps failing.
 */
package sensornet.sensor.program;
