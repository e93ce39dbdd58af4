/**
 * Multicast DNS (RFC 6762) for one name, {@code GROUP.local}. A library would treat several hosts that claim one name as a conflict and
 * rename all but one. Here that is the purpose: the name passes from host to host. Only a host outside the group is a conflict. Start with
 * {@link sensornet.mdns.GroupName}.
 */
package sensornet.mdns;
