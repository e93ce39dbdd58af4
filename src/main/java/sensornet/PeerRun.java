package sensornet;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Threads;
import sensornet.base.file.FileHeld;
import sensornet.base.host.ExitMarks;
import sensornet.base.host.Programs;
import sensornet.base.host.ServiceWatchdog;
import sensornet.monitor.status.Timeline;
import sensornet.replication.Rehearsal;
import sensornet.replication.group.GroupView;

/** Runs a {@link Peer} until it exits. Handles stop signals, the service manager's watchdog, the exit code and failure messages. */
final class PeerRun {
    private static final Logger LOG = LoggerFactory.getLogger(Peer.class);
    /** The time limit for the whole shutdown hook: leaving the group, flushing the links and closing the files on a slow disk. */
    private static final long STOP_TIMEOUT_MS = 30_000;
    /** The time limit for leaving the group, which is above that of {@link sensornet.replication.group.Departure}. */
    private static final long LEAVE_TIMEOUT_MS = 8_000;

    private record Exit(int code, String reason) {
    }

    private final PeerConfig config;
    private final Peer peer;
    private final CompletableFuture<Exit> exit = new CompletableFuture<>();
    private final CompletableFuture<Boolean> firstView = new CompletableFuture<>();
    private final ServiceWatchdog watchdog = new ServiceWatchdog();
    private boolean closed;
    private volatile long started;
    /** Whether the peer has started, and so has to leave its group at shutdown. */
    private volatile boolean hasStarted;

    PeerRun(PeerConfig config, String version) {
        this.config = config;
        peer = new Peer(config, version, (code, reason) -> exit.complete(new Exit(code, reason)));
    }

    /** @param addHook installs the shutdown hook: {@link StopSignal#ownProcess} or {@link StopSignal#asGuest} */
    int runWithHook(BiFunction<IntSupplier, Long, Runnable> addHook) throws PeerFailure {
        Programs.surviveJavaUpdates();
        Runnable removeHook = addHook.apply(this::leave, STOP_TIMEOUT_MS);
        try {
            watchdog.start(System.getenv());
            return run();
        } finally {
            watchdog.close();
            removeHook.run();
        }
    }

    /** Runs the peer until {@link #leave} is called or the peer fails. Installs no signal handler. */
    int run() throws PeerFailure {
        start(group -> group.addListener(() -> firstView.complete(true)));
        watchdog.ready(peer::stalledPart);
        rehearse();
        return awaitExit();
    }

    /** @param beforeJoining may add listeners to the group's view, before the protocol's first event */
    void start(Consumer<GroupView> beforeJoining) throws PeerFailure {
        try {
            peer.start(beforeJoining);
        } catch (IOException e) {
            close();
            throw new PeerFailure(whyNotStarted(e), e);
        }
        hasStarted = true;
        startSensors();
        started = System.nanoTime();
    }

    Peer peer() {
        return peer;
    }

    void onFailure(Consumer<PeerFailure> action) {
        exit.thenAccept(why -> {
            if (why.code() != 0) {
                action.accept(new PeerFailure(why.reason()));
            }
        });
    }

    boolean hasExited() {
        return exit.isDone();
    }

    /** Ends the run with a failure unless the protocol ends in time. It never does if it has lost one of its threads. */
    void giveUpUnlessExited() {
        CountDownLatch exited = new CountDownLatch(1);
        exit.thenRun(exited::countDown);
        Threads.sleepUnless(exited, LEAVE_TIMEOUT_MS);
        exit.complete(new Exit(1, "it could not leave its group in time, so the other hosts will report it as failed"));
    }

    /** Waits until the protocol has ended, and closes the peer. */
    int awaitExit() throws PeerFailure {
        Exit why = exit.join();
        close();
        if (why.code() != 0) {
            if (System.nanoTime() - started >= ExitMarks.REPAIRED.toNanos()) {
                exitMarks().forget();
            }
            notifyFailure(why.reason());
            throw new PeerFailure(why.reason());
        }
        return 0;
    }

    /** Notifies this peer's channels of its exit. If its id is taken, the host that people know by that name has not failed. */
    private void notifyFailure(String reason) {
        GroupView group = peer.protocol().group();
        String id = config.peerId();
        boolean isDuplicate;
        synchronized (group) {
            isDuplicate = group.isDuplicate();
        }
        if (isDuplicate) {
            String text = "A second computer at " + group.self().host() + " has the name " + id + ", so that computer records nothing."
                    + " The other " + id + " keeps running. On the copy, run 'sudo peer setup --peer-id NEW-NAME'. Details: " + reason;
            peer.alarms().notifyFailure("host " + id + " duplicate", text, reason, exitMarks());
        } else {
            String text = "Host " + id + " stops recording and watching: " + reason;
            peer.alarms().notifyFailure("host " + id + " missing", text, reason, exitMarks());
        }
    }

    private static String whyNotStarted(IOException failure) {
        if (failure instanceof FileHeld) {
            return "cannot use " + failure.getMessage();
        }
        if (failure instanceof FileSystemException e) { // This exception's own message is little more than a file name.
            String reason = e.getReason() != null ? e.getReason() : e.getClass().getSimpleName();
            return "cannot use " + e.getFile() + " (" + (e instanceof AccessDeniedException ? "permission denied" : reason)
                    + "): free space there or repair it and start again, or choose another --data-dir";
        }
        return failure.getMessage();
    }

    /** Starts the sensors. Synchronized so that a concurrent {@link #close} waits, and then stops every sensor. */
    private synchronized void startSensors() {
        if (!closed) {
            peer.measure();
        }
    }

    /** Warms up the election code once the first view exists. Until then there is no leader to lose, and startup needs the CPU. */
    private void rehearse() {
        CompletableFuture.anyOf(firstView, exit).join();
        if (!exit.isDone() && !Rehearsal.run(Timeline::new)) {
            LOG.debug("no election was rehearsed: the first one takes longer");
        }
    }

    /** Leaves the group and returns the exit code. Called on SIGTERM or Ctrl-C, or when the process exits for another reason. */
    int leave() {
        if (!hasStarted) {
            return 0; // At worst, the next startup recovers as it would after a crash.
        }
        if (!exit.isDone()) {
            LOG.info("Asked to stop: leaving the group (a second signal ends the process at once)");
        }
        peer.leave();
        Exit why = exit.join();
        close();
        return why.code();
    }

    /** Closes the peer once. A concurrent caller waits until the first call has finished. */
    synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        peer.close();
        Exit why = exit.getNow(null);
        if (why != null && why.code() == 0) {
            exitMarks().forget();
            LOG.info("Peer {} has left the network", config.peerId());
        }
    }

    private ExitMarks exitMarks() {
        return ExitMarks.of(config.peerId(), config.storage().dataDir(), config.log().directory());
    }
}
