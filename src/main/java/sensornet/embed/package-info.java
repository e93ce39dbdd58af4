/**
 * Runs a peer inside another Java program. Start with {@link sensornet.embed.EmbeddedPeer}.
 *
 * <p>The program's code never runs on one of the peer's threads. Each listener has a thread of its own, and continuations of futures run
 * on the threads of {@code Completions}.
 */
package sensornet.embed;
