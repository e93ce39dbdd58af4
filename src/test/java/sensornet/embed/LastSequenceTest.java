package sensornet.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sensornet.embed.EmbeddedGroup.await;
import static sensornet.embed.EmbeddedGroup.awaitMembers;
import static sensornet.embed.EmbeddedGroup.awaitReadings;
import static sensornet.embed.EmbeddedGroup.listen;
import static sensornet.embed.EmbeddedGroup.submit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.PeerFailure;
import sensornet.feed.CommittedReading;

@Tag("long")
class LastSequenceTest {
    @TempDir
    Path dir;
    private EmbeddedGroup group;

    @BeforeEach
    void createGroup() throws IOException {
        group = new EmbeddedGroup(dir);
    }

    @AfterEach
    void closeGroup() {
        group.close();
    }

    @Test
    void isZeroWithoutReadingsAndThenCoversWhatWasSubmitted() throws PeerFailure, InterruptedException {
        EmbeddedPeer peer = group.start("a");
        assertThat(await(peer.lastSequence())).isZero();
        for (int round = 1; round <= 5; round++) {
            submit(peer, "s", 1, 10_000);
            assertThat(await(peer.lastSequence())).isEqualTo(round * 10_000);
        }
    }

    @Test
    void newMemberAnswersWithTheGroupsHistorySoThatAListenerGetsOnlyNewReadings() throws PeerFailure, InterruptedException {
        EmbeddedPeer source = group.start("z");
        await(submit(source, "old", 1, 50_000));
        EmbeddedPeer joiner = group.start("a", "--join-timeout", "30s");
        long last = await(joiner.lastSequence());
        assertThat(last).isEqualTo(50_000);
        Queue<CommittedReading> readings = listen(joiner, last + 1);
        submit(source, "new", 1, 2);
        assertThat(awaitReadings(readings, 2)).containsExactly("new 1", "new 2");
    }

    @Test
    void waitsBelowAQuorumAndFailsAtCloseWithoutMentioningAReading() throws PeerFailure, InterruptedException {
        EmbeddedPeer peer = group.start("a", "--quorum", "2");
        awaitMembers(peer, "a");
        CompletableFuture<Long> before = peer.lastSequence();
        peer.close();
        for (CompletableFuture<Long> future : List.of(before, peer.lastSequence())) {
            assertThatThrownBy(() -> await(future)).cause().isInstanceOf(PeerFailure.class).hasMessageNotContaining("reading");
        }
    }

    @Test
    void completesWhenTheQuorumIsReached() throws PeerFailure, InterruptedException {
        CompletableFuture<Long> last = group.start("a", "--quorum", "2").lastSequence();
        group.start("b", "--quorum", "2");
        assertThat(await(last)).isZero();
    }
}
