package sensornet.cli.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sensornet.base.Threads;
import sensornet.cli.Opt;
import sensornet.cli.PeerDirectories;

/** One start of the service with new options. They stay only if the peer runs with them, also when setup is stopped meanwhile. */
final class SetupRestart {
    private static final long LAST_WORDS_MS = 10_000;

    /** Something that talks to the peer or reads files. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    private final HostOptions before;
    private final HostOptions options;
    private final Prompter prompter;
    private final boolean canGoBack;
    private final boolean isRenamed;
    private final Step wayForward;
    /** Of the old files, for the owner: after a power cut nothing is left to put them back. */
    private final Map<Path, byte[]> copies = new TreeMap<>();
    private volatile boolean isSettled;
    /** Guarded by this. */
    private IOException outcome;

    /** @param wayForward says what is left to do if the new options stay although the peer does not run */
    SetupRestart(HostOptions before, HostOptions options, Prompter prompter, boolean hasChanged, Step wayForward) {
        this.before = before;
        this.options = options;
        this.prompter = prompter;
        this.wayForward = wayForward;
        boolean hasRecord = PeerDirectories.isOfPeer(before.peerDir());
        canGoBack = hasChanged && hasRecord && (before.has(Opt.BIND) || before.has(Opt.SENSOR));
        isRenamed = hasRecord && !before.peerId().equals(options.peerId());
        if (canGoBack) {
            options.former().forEach((path, bytes) -> copies.put(Path.of(path + ".before-setup"), bytes));
        }
    }

    /** @param proof fails unless the peer works */
    void run(Step proof, PrintStream err) throws IOException {
        // Ctrl-C, or a lost connection. It also ends systemctl, so both threads may come to settle.
        Thread stopped = new Thread(() -> {
            if (settle(new IOException("setup was stopped before the peer had started")) != null) {
                err.println("peer: " + settle(null).getMessage());
            }
        }, "setup-stopped");
        Runtime.getRuntime().addShutdownHook(stopped);
        IOException failure = null;
        try {
            start();
            proof.run();
        } catch (IOException e) {
            failure = e;
        }
        failure = settle(failure);
        try {
            Runtime.getRuntime().removeShutdownHook(stopped);
        } catch (IllegalStateException e) {
            Threads.sleep(LAST_WORDS_MS); // the process ends when the hook has told the outcome
        }
        if (failure != null) {
            throw failure;
        }
        if (isRenamed) { // in a group that never knew that host, the command would retire its first sensor, which has the same id
            prompter.say("If the group reports that host " + before.peerId() + " is missing, run: sudo peer retire " + before.peerId());
        }
    }

    private void start() throws IOException {
        SystemService service = new SystemService(options.peerId());
        if (!copies.isEmpty()) {
            ConfigFiles.replace(copies);
            prompter.say("Until the peer has started, the old options are kept in "
                    + copies.keySet().stream().map(Path::toString).collect(Collectors.joining(" and ")) + ". Ctrl-C restores them.");
        }
        if (isRenamed) {
            new SystemService(before.peerId()).disable(); // it would hold the ports and the sensors
        }
        prompter.say("Starting " + service.unit() + ". That takes a while on a small host.");
        if (!isSettled) {
            service.restart();
        }
    }

    /** The first call decides. Returns what to tell; null if the peer runs with the new options. */
    private synchronized IOException settle(IOException failure) {
        if (!isSettled) {
            isSettled = true;
            try {
                outcome = failure == null ? null : new IOException(giveUp() + failure.getMessage(), failure);
                for (Path copy : copies.keySet()) {
                    Files.deleteIfExists(copy);
                }
            } catch (IOException e) {
                outcome = e;
            }
        }
        return outcome;
    }

    /** A host that measured must not be left stopped. Returns the first half of what to tell. */
    private String giveUp() throws IOException {
        if (!canGoBack) {
            wayForward.run();
            return "the options are saved, but ";
        }
        ConfigFiles.replace(options.former());
        prompter.say("Restoring the old options.");
        try {
            if (isRenamed) {
                new SystemService(options.peerId()).disable();
            }
            new SystemService(before.peerId()).restart();
            return "the old options were restored, and the peer runs with them. With the new ones, ";
        } catch (IOException e) {
            return "the old options were restored, but the peer does not start with them either, so this host measures nothing."
                    + " With the new ones, ";
        }
    }
}
