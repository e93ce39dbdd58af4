package sensornet.replication.group;

import sensornet.model.Member;
import sensornet.model.Offer;
import sensornet.model.Standing;
import sensornet.model.ViewId;
import sensornet.replication.wire.Message;

/** What this peer tells others about itself and its group. These messages are built here and nowhere else. */
final class SelfDescription {
    private final GroupView group;

    SelfDescription(GroupView group) {
        this.group = group;
    }

    /** It looks for a group. */
    Message.NewPeerRequest request() {
        return request(false);
    }

    /** It leads one, and looks for others. */
    Message.NewPeerRequest beacon() {
        return request(true);
    }

    private Message.NewPeerRequest request(boolean leading) {
        return new Message.NewPeerRequest(Message.VERSION, group.settings().group(), group.self(), group.shown(),
                group.highestEpoch(), leading);
    }

    /** Of a leader, to a newcomer or another leader. */
    Message.AddedToNetwork invitation() {
        return new Message.AddedToNetwork(offer(0));
    }

    /** Of a leader, to the JOIN with that number. */
    Message.AddedToNetwork answer(long join) {
        return new Message.AddedToNetwork(offer(join));
    }

    /** Of a leader, to another one that shall dissolve into this group: the decision on its offer with that epoch. */
    Message.Go go(long offerEpoch) {
        return new Message.Go(offer(offerEpoch));
    }

    private Offer offer(long answers) {
        return new Offer(group.self(), group.view().id(), group.view().quorate(), group.shown(), group.journal().spans(),
                group.highestEpoch(), group.settings().options(), answers, Message.WITH_FURTHER);
    }

    /** @param number of the JOIN */
    Message.Join join(ViewId view, long number) {
        return new Message.Join(view, group.self(), group.shown(), group.highestEpoch(), group.settings().options(), number);
    }

    /** Returns the pre-vote that a peer below the quorum sends to every peer that it hears of. */
    Message.Join wouldFollow() {
        return new Message.Join(group.promised(), group.self(), atStake(), group.highestEpoch(), group.settings().options(),
                Message.Join.WOULD_FOLLOW);
    }

    /** Returns the standing that keeps peers without history from counting. Only the rows of a FULL peer do that (attack F33). */
    Standing atStake() {
        return group.hasFullHistory() ? group.shown() : new Standing(group.shown().tag(), 0);
    }

    /** The receiver's view is over, as far as this peer knows. Only with a view, or a promise. */
    void tellStale(Member to) {
        group.send(to, new Message.Stale(group.promised(), group.active() ? group.view().leaderMember() : null,
                group.highestEpoch()));
    }
}
