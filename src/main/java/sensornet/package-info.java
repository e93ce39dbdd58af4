/**
 * Assembles and runs one peer of a serverless, distributed sensor system. A peer has three parts: a replicated log ({@code replication}),
 * the sensors that feed it ({@code sensor}), and a monitor that reads it ({@code monitor}). See docs/internals/architecture.md.
 *
 * <p>Start with {@link Peer}, which assembles the components that record readings. {@code PeerServices} adds everything derived from them,
 * such as alarms and history queries.
 */
package sensornet;
