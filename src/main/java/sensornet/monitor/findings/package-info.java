/**
 * Turns the state of disks, channels, members and sensors into findings, the entries in the group's list of problems. Start with
 * {@link MemberFindings}.
 *
 * <p>Each class covers one subject. None decides whether the group as a whole is healthy; only {@code FindingList} does.
 */
package sensornet.monitor.findings;
