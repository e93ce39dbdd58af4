/**
 * The rules of {@code shared=true}: several hosts have one source, and each decides by itself what it submits. When in doubt, it records
 * twice rather than never. Pure and not thread-safe; times are milliseconds of this host's monotonic clock. Start with
 * {@link sensornet.shared.PollTurn}.
 */
package sensornet.shared;
