package sensornet.replication.wire;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.model.Entries;
import sensornet.model.GroupOptions;
import sensornet.model.IdRange;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Report;
import sensornet.model.Run;
import sensornet.model.Standing;
import sensornet.model.View;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.model.ViewSpan;

/**
 * All messages between peers. Each is a line of UTF-8 text, and its word is in the comment of the record. Ordering
 * messages name the view that they belong to, and a peer handles only those of its installed view (fencing).
 */
public sealed interface Message {
    /**
     * The version that this release names in HELLO and in datagrams. Every release answers it, so an outdated host dials and is reported.
     * {@link sensornet.model.Identity} says the version that the sender really runs.
     */
    int VERSION = 1;
    /** The version in an offer: payloads may have further quantities. Release 0.15.0 may also name it in HELLO and NEW_PEER_REQUEST. */
    int WITH_FURTHER = 2;

    // ---- handshake, on every new connection; the only message that is answered on the same connection

    /** {@code HELLO}: the peer that dials. */
    record Hello(int version, String group, Member from) implements Message {
    }

    /** {@code WELCOME}: the peer that was dialled. */
    record Welcome(Member from) implements Message {
    }

    /** {@code REFUSED}: the dial or the join is refused for good; the reason is for people. */
    record Refused(String reason) implements Message {
    }

    // ---- finding each other

    /**
     * {@code NEW_PEER_REQUEST}: sent by UDP broadcast, and over TCP to seeds and former members. Members pass it on to
     * their leader. A newcomer uses it to find a group. A leader ({@code leading}) uses it as its beacon.
     */
    record NewPeerRequest(int version, String group, Member from, Standing standing, long epoch, boolean leading)
            implements Message {
    }

    /**
     * {@code WHO_IS_THERE}: by UDP only, from a program that looks for peers. The padding makes the question longer than
     * any answer, so that forged questions cannot be used for amplification.
     */
    record WhoIsThere(int version, String group, String padding) implements Message {
    }

    /** {@code HERE}: the answer, sent only to the program that asked; {@code http} is empty if there is no page. */
    record Here(int version, String group, Member from, String http) implements Message {
    }

    /** {@code WAIT}: there is a group, but it cannot let the receiver in now; ask again. */
    record Wait() implements Message {
    }

    /** {@code ADDED TO NETWORK}: a leader's offer, to a newcomer or to another leader. */
    record AddedToNetwork(Offer offer) implements Message {
    }

    /** {@code GO}: the decision that the receiver's group dissolves into the offering leader's. */
    record Go(Offer offer) implements Message {
    }

    /** {@code BUSY}: the leader that was asked has a merge or a round under way; ask again later. */
    record Busy() implements Message {
    }

    /**
     * {@code JOIN}: a newcomer accepts the invitation to {@code view}. The answer is an offer that names this request.
     *
     * @param view of the invitation; like {@code from}, only for people who read the messages, and for peers of version 1
     * @param request from 1 on; {@link #WOULD_FOLLOW} from a peer below the quorum, which keeps its view meanwhile
     */
    record Join(ViewId view, Member from, Standing standing, long epoch, GroupOptions options, long request)
            implements Message {
        public static final long WOULD_FOLLOW = 0;
    }

    /**
     * {@code JOIN_READY}: the newcomer has the leader's entries up to {@code last}. The number is only for people who
     * read the messages.
     */
    record JoinReady(ViewId view, long last) implements Message {
    }

    // ---- catching up; context is the installed view or the round under which the source serves

    /**
     * {@code FETCH}: send the journal from {@code from} on.
     *
     * @param from {@link #BASE} asks for what the source knows of the entries that it no longer holds
     * @param hash the running hash up to {@code from - 1}, or {@link #NO_HASH} if it was compared before
     */
    record Fetch(ViewId context, long from, long hash) implements Message {
        public static final long NO_HASH = 0;
        public static final long BASE = 0;
    }

    /**
     * {@code TRIMMED}: the source no longer holds entry {@code from}, nor any other up to {@code upTo}: they are older than
     * {@code --keep-for}.
     *
     * @param view the one in which entry {@code upTo} was ordered
     */
    record Trimmed(ViewId context, long from, long upTo, ViewId view) implements Message {
    }

    /** {@code ORIGINS}: a part of the base, which ends at {@code seq}: the highest counter of some origins. */
    record FetchedOrigins(ViewId context, long seq, Map<Identity, Long> lastOf) implements Message {
        public FetchedOrigins {
            lastOf = Collections.unmodifiableMap(new LinkedHashMap<>(lastOf));
        }
    }

    /**
     * {@code BASE}: the end of the base, see {@link sensornet.model.Base}.
     *
     * @param origins how many were in the ORIGINS before it
     */
    record FetchedBase(ViewId context, long seq, long hash, ViewMark mark, int origins) implements Message {
    }

    /**
     * {@code ENTRIES}: a part of the source's journal.
     *
     * @param stamp the view in which the entries were ordered. The receiver must have this view as its last mark
     */
    record FetchedEntries(ViewId context, ViewId stamp, Entries entries) implements Message {
    }

    /** {@code VIEW_MARK}: an item of the source's view list, sent at its place between the entries. */
    record FetchedMark(ViewId context, ViewMark mark) implements Message {
    }

    /**
     * {@code FETCHED}: the end of the answer to one FETCH.
     *
     * @param next the first sequence number that was not sent
     * @param last the source's last sequence number
     * @param committed the source's commit mark
     * @param matches false if the hashes differ at {@code from - 1}: then nothing was sent
     */
    record Fetched(ViewId context, long from, long next, long last, long committed, boolean matches)
            implements Message {
    }

    // ---- bully election and the round to a new view

    /**
     * {@code ELECTION}: the sender suspects the leader of {@code view} and asks those above it.
     *
     * @param round the number of the sender's election; {@link #ENOUGH_FOLLOW} below the quorum, to peers that would
     *        follow it
     */
    record Election(String senderId, ViewId view, long round) implements Message {
        public static final long ENOUGH_FOLLOW = 0;
    }

    /** {@code OK}: the higher peer takes over election {@code round} of the receiver. */
    record Ok(long round) implements Message {
    }

    /** {@code LEADER_ALIVE}: the higher peer still hears the leader, so there is nothing to elect. */
    record LeaderAlive(long round) implements Message {
    }

    /** {@code COORDINATOR}: the sender coordinates the round to view {@code proposed} and asks for a promise. */
    record Coordinator(String peerId, ViewId proposed) implements Message {
    }

    /**
     * {@code PROMISE}: the sender will no longer accept anything below {@code proposed}. The report says how far its
     * journal is.
     */
    record Promise(ViewId proposed, Report report) implements Message {
    }

    /** Why a peer does not promise. */
    enum RefuseReason { HIGHER_PROMISE, LEADER_ALIVE, NOT_MEMBER }

    /** {@code REFUSE}: the sender does not promise; {@code epoch} is the highest that it has seen. */
    record Refuse(ViewId proposed, long epoch, RefuseReason reason) implements Message {
    }

    /** {@code LEVEL}: the coordinator has the best journal; the receiver fetches what it lacks. */
    record Level(ViewId proposed, Standing standing, List<ViewSpan> spans) implements Message {
        public Level {
            spans = List.copyOf(spans);
        }
    }

    /** {@code LEVELLED}: the sender's journal equals the coordinator's up to {@code last}. */
    record Levelled(ViewId proposed, long last) implements Message {
    }

    /**
     * {@code VIEW_CHANGE}: the round is done, and the receiver installs the view.
     *
     * @param first the first sequence number of the view; the receiver must hold exactly {@code first - 1} entries
     * @param tag the tag that the receiver's journal must have before
     * @param left ids that left on their own, so that nobody reports them as failed
     */
    record ViewChange(View view, long first, ViewId tag, List<String> left) implements Message {
        public ViewChange {
            left = List.copyOf(left);
        }
    }

    /**
     * {@code STALE}: the receiver's view is over; the sender's is {@code installed} (or promised).
     *
     * @param leader its leader, or null; only for people who read the messages
     */
    record Stale(ViewId installed, Member leader, long epoch) implements Message {
    }

    /** {@code LEAVE}: the sender leaves on purpose. The view is only for people who read the messages. */
    record Leave(ViewId view) implements Message {
    }

    // ---- ordering inside a view

    /** A message that orders readings inside a view. */
    sealed interface Ordering {
        ViewId view();

        /** Whether a member sends it to the leader. The others go the other way. */
        default boolean isForLeader() {
            return this instanceof SequencerRequest || this instanceof Ack || this instanceof HeartbeatAck;
        }
    }

    /**
     * {@code SEQUENCER_REQUEST}: readings for the leader to order.
     *
     * @param afterGap whether any readings between the leader's journal and the run will not come, since they have expired or are lost
     */
    record SequencerRequest(ViewId view, Run run, boolean afterGap) implements Message, Ordering {
    }

    /** {@code APPEND}: ordered readings, and the commit mark. */
    record Append(ViewId view, long committed, Entries entries) implements Message, Ordering {
    }

    /** {@code ACK}: the sender's journal holds everything up to {@code last}. */
    record Ack(ViewId view, long last) implements Message, Ordering {
    }

    /** {@code COMMIT}: everything up to {@code committed} is held by every member. */
    record Commit(ViewId view, long committed) implements Message, Ordering {
    }

    /**
     * {@code HEARTBEAT}: from the leader to members; {@code last} is the last entry that was sent on this link before.
     *
     * @param tooOld all members have said that the entries up to this one are older than {@code --keep-for}; 0 for none
     */
    record Heartbeat(ViewId view, long last, long committed, long tooOld) implements Message, Ordering {
    }

    /**
     * {@code HEARTBEAT_ACK}: {@code last} is the last entry that the member has accepted, and {@code echo} is the
     * heartbeat's {@code last}.
     *
     * @param tooOld by the member's clock the entries up to this one are older than {@code --keep-for}; 0 for none
     */
    record HeartbeatAck(ViewId view, long last, long echo, long tooOld) implements Message, Ordering {
    }

    // ---- the logbook

    /** Between the hub of that view and another member. A position is a number of events in the log of one process. */
    sealed interface OfLogbook {
        ViewId view();
    }

    /** {@code LOGBOOK_HAVE}: the sender's events of the origins between the two (unsigned), and a digest of all its events. */
    record LogbookHave(ViewId view, long digest, long fromOrigin, long toOrigin, List<IdRange> ranges) implements Message, OfLogbook {
        public LogbookHave {
            ranges = List.copyOf(ranges);
        }
    }

    /** {@code LOGBOOK_START}: of these origins, the receiver lacks nothing before that position of the sender. */
    record LogbookStart(ViewId view, long fromOrigin, long toOrigin, long position) implements Message, OfLogbook {
    }

    /** {@code LOGBOOK_PULL}: send the events from this position, as soon as there are any. */
    record LogbookPull(ViewId view, long next, boolean caughtUp) implements Message, OfLogbook {
    }

    /**
     * {@code LOGBOOK_EVENTS}: the sender's events between two positions; none if they came from the receiver.
     *
     * @param complete the sender has no more, and has caught up with its other partners
     */
    record LogbookEvents(ViewId view, long from, long next, boolean complete, List<String> events) implements Message, OfLogbook {
        public LogbookEvents {
            events = List.copyOf(events);
        }
    }

    /**
     * {@code LOGBOOK_STORED}: the sender and its other partners have the receiver's events before that position on disk.
     *
     * @param asks a message may be lost: the receiver is to repeat its request and its LOGBOOK_STORED
     */
    record LogbookStored(ViewId view, long upTo, boolean asks) implements Message, OfLogbook {
    }
}
