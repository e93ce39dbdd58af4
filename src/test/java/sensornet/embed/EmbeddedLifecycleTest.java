package sensornet.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sensornet.embed.EmbeddedGroup.await;
import static sensornet.embed.EmbeddedGroup.awaitMembers;
import static sensornet.embed.EmbeddedGroup.awaitReadings;
import static sensornet.embed.EmbeddedGroup.listen;
import static sensornet.embed.EmbeddedGroup.submit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.FreePorts;
import sensornet.PeerFailure;
import sensornet.feed.CommittedReading;
import sensornet.process.Await;
import sensornet.sensor.Logged;

@Tag("long")
class EmbeddedLifecycleTest {
    @TempDir
    Path dir;
    private EmbeddedGroup group;

    @BeforeEach
    void createGroup() throws IOException {
        group = new EmbeddedGroup(dir.resolve("data"));
    }

    @AfterEach
    void closeGroup() {
        group.close();
    }

    @ParameterizedTest
    @CsvSource({"--help,--help starts no peer", "-V,--version starts no peer", "--print-config,--print-config starts no peer",
        "--port=many,--port many must be a whole number", "--peer-idd,unknown option --peer-idd", "status,unexpected argument 'status'"})
    void wrongOptionIsRefusedBeforeAnyFileIsCreated(String option, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> group.start(null, option)).withMessageStartingWith(message);
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void messageAboutAWrongOptionHidesAPassword() {
        assertThatIllegalArgumentException().isThrownBy(() -> group.start("a", "--notify", "mailto://user:correct", "horse@example.org"))
                .withMessageNotContaining("horse");
    }

    @Test
    void dashboardRunsOnlyIfAnOptionAsksForIt() throws PeerFailure {
        group.start("a");
        group.start("b", "--http-bind", "127.0.0.1");
        assertThat(dir.resolve("data/a/change-token")).doesNotExist();
        assertThat(dir.resolve("data/b/change-token")).exists();
    }

    @Test
    void takenPortLeavesNoDirectoryThreadOrBoundPort() throws IOException, PeerFailure {
        String httpPort = "" + FreePorts.next();
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (ServerSocket taken = new ServerSocket(FreePorts.next(), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> group.start(null, "--http-port", httpPort, "--sensor", "listen:" + taken.getLocalPort()))
                    .isInstanceOf(PeerFailure.class).hasMessageContaining("" + taken.getLocalPort());
        }
        assertThat(dir).isEmptyDirectory();
        Await.until("no new thread is left", () -> before.containsAll(Thread.getAllStackTraces().keySet()));
        awaitMembers(group.start("a", "--http-port", httpPort), "a");
    }

    @Test
    void restartReplaysKeptDataAndRefusesToClearIt() throws PeerFailure {
        try (EmbeddedPeer peer = group.start("a", "--keep-data")) {
            awaitMembers(peer, "a");
            submit(peer, "s", 1, 3); // Closing waits for these readings.
        }
        assertThatThrownBy(() -> group.start("a")).isInstanceOf(PeerFailure.class).hasMessageContaining("will not be cleared");
        EmbeddedPeer peer = group.start("a", "--keep-data");
        submit(peer, "s", 4, 4);
        assertThat(awaitReadings(listen(peer, 2), 3)).containsExactly("s 2", "s 3", "s 4");
    }

    @Test
    void generatedIdIsUniqueAmongRunningPeersAndIsReusedAfterClose() throws PeerFailure {
        EmbeddedPeer first = group.start(null);
        assertThat(group.start(null).id()).isNotEqualTo(first.id());
        first.close();
        assertThat(group.start(null).id()).isEqualTo(first.id());
    }

    @Test
    void closeOnAnInterruptedThreadDeliversWhatIsCommittedAndCanBeRepeated() throws PeerFailure {
        Thread.currentThread().interrupt();
        EmbeddedPeer peer = group.start("a");
        assertThat(Thread.interrupted()).isTrue();
        AtomicInteger delivered = new AtomicInteger();
        peer.onReading(1, reading -> {
            LockSupport.parkNanos(10_000_000);
            delivered.incrementAndGet();
        });
        await(submit(peer, "s", 1, 20));
        CompletableFuture<Void> stopped = peer.stopped();
        Thread.currentThread().interrupt();
        peer.close();
        peer.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(delivered).hasValue(20);
        assertThat(stopped).isCompleted();
        assertThat(peer.stopped()).isCompleted();
    }

    @Test
    void closeInterruptsABlockedListenerAndDoesNotCallItAgain() throws PeerFailure {
        EmbeddedPeer peer = group.start("a");
        AtomicInteger calls = new AtomicInteger();
        CompletableFuture<Thread> interrupted = new CompletableFuture<>();
        peer.onReading(1, reading -> {
            calls.incrementAndGet();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.complete(Thread.currentThread());
            }
        });
        await(submit(peer, "s", 1, 5));
        peer.close();
        Await.until("the listener's thread ends", () -> !await(interrupted).isAlive());
        assertThat(calls).hasValue(1);
    }

    @Test
    void listenerOrContinuationMayCloseThePeer() throws PeerFailure {
        EmbeddedPeer a = group.start("a");
        CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
        a.onReading(1, reading -> {
            a.close();
            wasInterrupted.complete(Thread.interrupted());
        });
        submit(a, "s", 1, 1);
        assertThat(await(wasInterrupted)).isFalse();
        assertThat(a.stopped()).isCompleted();

        EmbeddedPeer b = group.start("b");
        await(submit(b, "s", 1, 1).thenRun(b::close));
        assertThat(b.stopped()).isCompleted();
    }

    @Test
    void belowAQuorumSubmitWaitsForRoomAndFailsAtCloseWithAnUnknownOutcome() throws PeerFailure, InterruptedException {
        EmbeddedPeer peer = group.start("a", "--quorum", "2");
        assertThat(awaitMembers(peer, "a").recording()).isFalse();
        Queue<CommittedReading> readings = listen(peer, 1);
        CompletableFuture<Void> first = peer.submit("s", Map.of("n", 1));
        CompletableFuture<CompletableFuture<Void>> last = new CompletableFuture<>();
        Thread flood = new Thread(() -> last.complete(submit(peer, "s", 1, 40_000)));
        flood.start();
        Await.until("the queue is full", () -> flood.getState() == Thread.State.WAITING);
        assertThat(first).isNotDone();
        peer.close();
        for (CompletableFuture<Void> future : List.of(first, await(last))) {
            assertThatThrownBy(() -> future.getNow(null)).cause().isInstanceOf(PeerFailure.class).hasMessageContaining("unknown");
        }
        assertThat(readings).isEmpty();
    }

    @Test
    void readingsWithManyExtraFieldsFillTheQueueSooner() throws PeerFailure {
        EmbeddedPeer peer = group.start("a", "--quorum", "2");
        Map<String, Integer> wide = IntStream.range(1, 64).boxed().collect(Collectors.toMap(n -> "q" + n, n -> n));
        AtomicInteger taken = new AtomicInteger();
        Thread flood = new Thread(new FutureTask<>(() -> {
            while (!peer.submit("s", wide).isDone()) {
                taken.incrementAndGet();
            }
            return null;
        }));
        flood.start();
        Await.until("the queue is full", () -> taken.get() >= 512 && flood.getState() == Thread.State.WAITING);
        assertThat(taken).hasValue(512);
    }

    @Test
    void floodThatNoQuorumCommitsIsRecordedAfterARestart() throws PeerFailure {
        EmbeddedPeer alone = group.start("a", "--quorum", "2", "--keep-data", "--max-sensors", "1");
        submit(alone, "s", 1, 2_500);
        CompletableFuture<Void> refused = submit(alone, "other", 1, 1);
        Await.until("a refusal shows that the first readings have left the queue", refused::isCompletedExceptionally);
        Await.until("a held reading leaves the queue without any commit", submit(alone, "other", 2, 2)::isCompletedExceptionally);
        submit(alone, "s", 2_501, 5_000);
        alone.close();
        assertThat(awaitReadings(listen(group.start("a", "--keep-data"), 1), 5_000)).hasSize(5_000).endsWith("s 5000");
    }

    @Test
    void uncaughtExceptionStopsOnlyThePeerWhoseThreadFailed() throws PeerFailure {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        EmbeddedPeer a = group.start("a");
        ThreadGroup ofA = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("store") && !before.contains(thread)).findAny().orElseThrow().getThreadGroup();
        EmbeddedPeer b = group.start("b");
        awaitMembers(b, "a", "b");
        new Thread(ofA, () -> {
            throw new IllegalStateException("planted");
        }, "part").start();
        assertThatThrownBy(() -> await(a.stopped())).cause().isInstanceOf(PeerFailure.class).hasMessageMatching("thread part.*planted");
        awaitMembers(b, "b");
        assertThat(b.stopped()).isNotDone();
    }

    @Test
    void peerThatItsGroupRejectsLogsTheReasonAndFailsAllFuturesWithIt() throws PeerFailure, InterruptedException {
        awaitMembers(group.start("a"), "a");
        try (Logged log = new Logged("sensornet.embed")) {
            EmbeddedPeer b = group.start("b", "--keep-for", "30d");
            List<CompletableFuture<?>> futures = new ArrayList<>(List.of(submit(b, "s", 1, 1), b.lastSequence()));
            assertThatThrownBy(() -> await(b.stopped())).cause().isInstanceOf(PeerFailure.class).hasMessageContaining("--keep-for");
            futures.addAll(List.of(submit(b, "s", 2, 2), b.lastSequence()));
            for (CompletableFuture<?> future : futures) {
                assertThatThrownBy(() -> await(future)).cause().isInstanceOf(PeerFailure.class).cause().hasMessageContaining("--keep-for");
            }
            assertThat(log.lines()).singleElement().asString().contains("The peer failed: ", "--keep-for");
        }
    }

    @Test
    void firstStartupMovesForeignFilesAsideAndLaterStartupsContinueTheRest() throws IOException, PeerFailure {
        Path greenhouse = Files.createDirectories(dir.resolve("data/greenhouse"));
        Files.writeString(greenhouse.resolve("harvest.csv"), "tomatoes");
        try (EmbeddedPeer peer = group.start("greenhouse")) {
            await(submit(peer, "s", 1, 1));
        }
        group.start("greenhouse");
        assertThat(dir.resolve("data/moved-aside/1/greenhouse/harvest.csv")).hasContent("tomatoes");
        assertThat(greenhouse.resolve("s.csv")).exists();
        assertThat(dir.resolve("data/moved-aside/2")).doesNotExist();
    }

    @Test
    void firstStartupWithKeepDataMovesNothing() throws IOException, PeerFailure {
        Path notes = Files.writeString(Files.createDirectories(dir.resolve("data/greenhouse")).resolve("notes.txt"), "tomatoes");
        group.start("greenhouse", "--keep-data");
        assertThat(notes).hasContent("tomatoes");
    }

    @Test
    void closeFreesMoreContinuationsThanWorkersThatWaitForLaterReadings() throws PeerFailure {
        EmbeddedPeer peer = group.start("a", "--quorum", "2");
        List<CompletableFuture<Void>> chains = blockAllWorkers(peer, () -> submit(peer, "t", 1, 1).join());
        CompletableFuture<Void> stopped = peer.stopped();
        peer.close();
        assertThat(stopped).isCompleted();
        Await.until("all continuations have ended", () -> chains.stream().allMatch(CompletableFuture::isDone));
    }

    @Test
    void stoppedCompletesAlthoughContinuationsBlockAllWorkers() throws PeerFailure {
        EmbeddedPeer peer = group.start("a", "--quorum", "2");
        CompletableFuture<Void> stopped = peer.stopped();
        blockAllWorkers(peer, stopped::join);
        peer.close();
        assertThat(stopped).isCompleted();
    }

    /** The peer must lack a quorum, so that no reading is committed before its continuation is attached. */
    private List<CompletableFuture<Void>> blockAllWorkers(EmbeddedPeer peer, Runnable blocking) throws PeerFailure {
        AtomicInteger begun = new AtomicInteger();
        List<CompletableFuture<Void>> chains = Stream.generate(() -> submit(peer, "s", 1, 1).thenRun(() -> {
            begun.incrementAndGet();
            blocking.run();
        })).limit(2_000).toList();
        group.start("b", "--quorum", "2");
        Await.until("all workers are blocked", () -> begun.get() >= 1_000);
        return chains;
    }

    @Test
    void peerThatHasLostItsTimerThreadStillStopsAndFreesItsDirectory() throws PeerFailure {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        EmbeddedPeer peer = group.start("a");
        awaitMembers(peer, "a");
        Thread timer = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("timer") && !before.contains(thread)).findAny().orElseThrow();
        Await.until("the timer has ended", () -> {
            timer.interrupt();
            return !timer.isAlive();
        });
        peer.close();
        assertThat(peer.stopped()).isCompletedExceptionally();
        awaitMembers(group.start("a"), "a");
    }

    /** Logback creates such a factory on the thread whose log line causes the first rollover. */
    @Test
    void threadFactoryThatALibraryCreatedOnAPeersThreadStillWorksAfterClose() throws PeerFailure, InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        EmbeddedPeer peer = group.start("a");
        ThreadGroup ofPeer = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("store") && !before.contains(thread)).findAny().orElseThrow().getThreadGroup();
        CompletableFuture<ThreadFactory> factory = new CompletableFuture<>();
        new Thread(ofPeer, () -> factory.complete(Executors.defaultThreadFactory())).start();
        await(factory);
        peer.close();
        Await.until("the peer's threads have ended", () -> ofPeer.activeCount() == 0);
        for (int round = 0; round < 2; round++) {
            CompletableFuture<Void> ran = new CompletableFuture<>();
            Thread thread = factory.join().newThread(() -> ran.complete(null));
            thread.start();
            thread.join();
            assertThat(ran).isCompleted();
        }
    }

    @Test
    void listenerContinuesWithoutAGapAfterAnOutOfMemoryErrorOnItsThread() throws PeerFailure {
        EmbeddedPeer peer = group.start("a");
        await(submit(peer, "s", 1, 3));
        Queue<CommittedReading> readings = new ConcurrentLinkedQueue<>();
        peer.onReading(1, reading -> {
            readings.add(reading);
            if (readings.size() == 2) {
                throw unloggable(new OutOfMemoryError("planted"));
            }
        });
        assertThat(awaitReadings(readings, 3)).containsExactly("s 1", "s 2", "s 3");
        assertThat(peer.stopped()).isNotDone();
    }

    /** Returns an exception that causes the error outside the listener, when it is logged. */
    private static RuntimeException unloggable(Error error) {
        return new IllegalStateException() {
            @Override
            public String toString() {
                throw error;
            }
        };
    }

    @Test
    void listenerThreadThatDiesFailsThePeer() throws PeerFailure {
        EmbeddedPeer peer = group.start("a");
        peer.onReading(1, reading -> {
            throw unloggable(new InternalError("planted"));
        });
        submit(peer, "s", 1, 1);
        assertThatThrownBy(() -> await(peer.stopped())).cause().hasMessageMatching("thread on-reading failed.*planted");
    }
}
