package sensornet.replication.net;

import java.io.IOException;
import sensornet.model.Member;

/**
 * Reads the return direction of a link, which carries only signs of life. So the end of the receiver is noticed at once, even
 * when nothing is being sent.
 *
 * <p>It also notices a connection that is stuck. When a partition ends, TCP may wait for as long again, up to two minutes,
 * before it sends. So when a sign of life is {@link #STUCK_MS} late, or a write makes no progress for so long, the watch
 * dials a second connection, again and again, and replaces the old one as soon as the peer answers. A stopped peer does not
 * answer this dial either, so its link stays. If the connection is refused, the peer is dead, and the link has broken.
 */
final class LinkWatch {
    private static final long STUCK_MS = 3_000;
    /** Between two dials. Together with the second that a dial takes, this is how late the end of a cut is noticed. */
    private static final long RETRY_MS = 500;

    private final Link link;
    private final Connection connection;
    private final Member to;
    private final Dialer dialer;
    private long notBefore = System.nanoTime();

    LinkWatch(Link link, Connection connection, Member to, Dialer dialer) {
        this.link = link;
        this.connection = connection;
        this.to = to;
        this.dialer = dialer;
    }

    void run() {
        try {
            int signs = 0;
            while (signs >= 0 && !connection.isBroken()) {
                if (signs > 0) {
                    connection.pingedAt(0);
                } else if (isStuck() && !redial()) {
                    break;
                }
                signs = connection.readSigns(restMs());
            }
        } catch (IOException e) {
            // reset, or closed by this peer: either way it is over
        }
        link.broke(connection);
    }

    /** Until the connection can be stuck at the earliest, or until the next dial. */
    private long restMs() {
        return Math.max(RETRY_MS, STUCK_MS - connection.silentNanos(System.nanoTime()) / 1_000_000);
    }

    private boolean isStuck() {
        long now = System.nanoTime();
        return connection.silentNanos(now) > STUCK_MS * 1_000_000 && now - notBefore > 0;
    }

    /** False if the old connection is no longer of use. */
    private boolean redial() {
        DialResult result = dialer.dial(to.host(), to.port(), to.identity(), true, Dialer.ANSWER_MS);
        if (result instanceof DialResult.Up up) {
            link.replace(connection, up.connection());
            return false;
        }
        notBefore = System.nanoTime() + RETRY_MS * 1_000_000;
        return !(result instanceof DialResult.ConnectionRefused || result instanceof DialResult.OtherPeer);
    }
}
