/**
 * Multicast DNS (RFC 6762) for one name, {@code GROUP.local}. A library would treat several hosts that claim one name as a conflict and
 * rename all but one. Here the hosts share the name on purpose, so that it fails over. Only a claim from outside the group is a conflict.
 * Start with {@link GroupName}.
 */
package sensornet.http.mdns;
