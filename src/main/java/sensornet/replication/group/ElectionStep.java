package sensornet.replication.group;

/**
 * A message of an election or a view change that this peer has sent or received.
 *
 * @param from the sender's id
 * @param to the receiver's id
 * @param word the message's keyword on the wire, such as {@code ELECTION}
 * @param meaning the explanation that {@code --show-election} logs
 */
public record ElectionStep(String from, String to, String word, String meaning) {
}
