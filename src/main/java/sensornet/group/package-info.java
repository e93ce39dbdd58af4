/**
 * Who is in the group and who leads it: the bully election, the round that is the one way to a new view, joining, merging, and the failure
 * detector. Pure protocol: it gets messages and the time, and hands effects to queues. Start with {@link sensornet.group.GroupView}.
 */
package sensornet.group;
