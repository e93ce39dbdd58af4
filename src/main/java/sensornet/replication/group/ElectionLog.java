package sensornet.replication.group;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.replication.wire.Message;

/**
 * Logs each election and view change message with its meaning, and also why a peer is considered failed. It logs at DEBUG level, which
 * {@code --show-election} enables. Listeners receive the election steps at any log level.
 */
public final class ElectionLog {
    /** Users' logging configurations contain this name, so it does not follow the package. */
    public static final String LOGGER = "sensornet.group.ElectionLog";
    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    private final List<ViewListener> listeners;

    ElectionLog(List<ViewListener> listeners) {
        this.listeners = listeners;
    }

    void sent(Member self, Member to, Message message) {
        Explained explained = explain(message);
        if (explained != null) {
            LOG.debug("Sent {} to {}: {}", explained.word(), to.id(), explained.meaning());
            report(self, to, explained);
        }
    }

    void received(Member self, Member from, Message message) {
        Explained explained = explain(message);
        if (explained != null) {
            LOG.debug("Received {} from {}: {}", explained.word(), from.id(), explained.meaning());
            report(from, self, explained);
        }
    }

    static void givenUp(Identity peer, Failure reason) {
        LOG.debug("Gave up {}: {}", peer.id(), switch (reason.kind()) {
            case ENDED -> "its connection closed, and its port refuses a new one";
            case SILENT -> reason.silentMs() > 0 ? "its heartbeat timed out after " + reason.silentMs() + " ms"
                    : "another member has lost it, and it does not answer this peer either";
            case RESTARTED -> "its connection closed, and a new process has its id";
            case DROPPED -> "the leader has left it out of the new view, and the leader's log says why";
            case STUCK, OTHER -> reason.text();
        });
    }

    private record Explained(String word, String meaning) {
    }

    private void report(Member from, Member to, Explained explained) {
        ElectionStep step = new ElectionStep(from.id(), to.id(), explained.word(), explained.meaning());
        listeners.forEach(listener -> listener.onElectionStep(step));
    }

    /** Explains a message from the sender's point of view. Returns null if it is not part of an election or view change. */
    private static Explained explain(Message message) {
        if (message instanceof Message.Election m) {
            return new Explained("ELECTION", m.round() == Message.Election.ENOUGH_FOLLOW ? "enough peers for a quorum would follow me"
                    : "I have lost the leader, and you outrank me; do you take over?");
        } else if (message instanceof Message.Ok) {
            return new Explained("OK", "I outrank you and take over");
        } else if (message instanceof Message.LeaderAlive) {
            return new Explained("LEADER_ALIVE", "the leader lives, so there is no election");
        } else if (message instanceof Message.Coordinator m) {
            return new Explained("COORDINATOR", "I propose view " + m.proposed().epoch() + ", with me as its leader");
        } else if (message instanceof Message.Promise m) {
            return new Explained("PROMISE", "I accept view " + m.proposed().epoch() + " and no older one; my journal ends at "
                    + m.report().standing().last());
        } else if (message instanceof Message.Refuse m) {
            return new Explained("REFUSE", "I do not accept view " + m.proposed().epoch() + " (" + m.reason() + ")");
        } else if (message instanceof Message.Level m) {
            return new Explained("LEVEL", "make your journal equal to mine, which ends at " + m.standing().last());
        } else if (message instanceof Message.Levelled) {
            return new Explained("LEVELLED", "my journal is equal to yours");
        } else if (message instanceof Message.ViewChange m) {
            return new Explained("VIEW_CHANGE", "view " + m.view().id().epoch() + " begins, with " + m.view().ids());
        }
        return null;
    }
}
