package sensornet.replication.net;

import sensornet.model.Member;

/** How a dial ended. Only {@link ConnectionRefused} and {@link OtherPeer} say anything about who is dead. */
sealed interface DialResult {

    /** The handshake is done. */
    record Up(Connection connection) implements DialResult {
    }

    /** Exactly "connection refused": the host is alive, and nobody listens on that port. */
    record ConnectionRefused() implements DialResult {
    }

    /** The peer that answered is not the expected one, or is another incarnation of it. */
    record OtherPeer(Member actual) implements DialResult {
    }

    /** A peer answered REFUSED, with its reason. */
    record HelloRefused(String reason) implements DialResult {
    }

    /** Timed out, unreachable, closed or not understood: this proves nothing about the peer. */
    record NoAnswer(String why) implements DialResult {
    }

    /** Not dialled, after too many failed dials to that address, see {@link DialGate}. Try again after that time. */
    record NotNow(long ms) implements DialResult {
    }
}
