/**
 * Turns the state of disks, channels, members and sensors into findings. It gives no verdict. Start with
 * {@link sensornet.findings.MemberFindings}.
 */
package sensornet.findings;
