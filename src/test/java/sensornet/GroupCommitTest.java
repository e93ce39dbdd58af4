package sensornet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Run;
import sensornet.model.ViewId;
import sensornet.wire.Message;

class GroupCommitTest {
    private static final Identity LEADER = new Identity("a", 1);
    private static final ViewId VIEW = new ViewId(1, LEADER);
    private static final Run RUN = new Run(LEADER, 1, 1, new byte[0]);
    private static final Message APPEND = new Message.Append(VIEW, 0, new Entries(1, RUN));

    private int writes;
    private boolean diskGathers = true;
    private long now = 1_001;
    private final GroupCommit commit = new GroupCommit(() -> writes++, () -> diskGathers, () -> now);

    private void event(Message sent) {
        commit.onQueued(sent);
        commit.flush();
    }

    @Test
    void entriesThatWaitForTheDiskGoTogetherWhenItsBatchBegins() {
        event(APPEND);
        event(APPEND);
        assertEquals(0, writes);
        commit.release();
        assertEquals(1, writes);
    }

    @Test
    void entriesGoAtOnceIfTheDiskTakesThemAtOnce() {
        diskGathers = false;
        event(APPEND);
        assertEquals(1, writes);
    }

    @Test
    void noOtherMessageWaits() {
        event(new Message.Commit(VIEW, 1));
        event(new Message.SequencerRequest(VIEW, RUN, false));
        assertEquals(2, writes);
        event(APPEND);
        assertEquals(2, writes, "entries wait again");
    }

    @Test
    void whileTheDiskHangsEntriesGoWithTheFirstEventAfterTheBound() {
        event(APPEND);
        now += GroupCommit.MOST_NANOS - 1;
        event(APPEND);
        assertEquals(0, writes);
        now++;
        commit.flush();
        assertEquals(1, writes, "the bound counts from the first");
        event(APPEND);
        assertEquals(1, writes, "and then from the next");
    }
}
