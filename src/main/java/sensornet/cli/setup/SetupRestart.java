package sensornet.cli.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sensornet.base.Threads;
import sensornet.cli.PeerDirectories;

/**
 * Restarts the service with new options. If the peer fails to start or setup is interrupted, it restores the options that the host
 * previously ran with, if any.
 */
final class SetupRestart {
    private static final long HOOK_WAIT_MS = 10_000;

    /** An action that may fail with an I/O error, such as querying the peer or reading files. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    private final HostOptions before;
    private final HostOptions options;
    private final NameChange change;
    private final Prompter prompter;
    private final boolean canRollBack;
    private final boolean isRenamed;
    private final Step showNextSteps;
    /** Backups of the old files, keyed by backup path. They let the user roll back manually if a power failure interrupts setup. */
    private final Map<Path, byte[]> backups = new TreeMap<>();
    private volatile boolean isSettled;
    /** The failure to report, or null if there is none. Guarded by {@code this}. */
    private IOException outcome;

    /** @param showNextSteps prints the remaining manual steps if the peer does not start and no rollback is possible */
    SetupRestart(HostOptions before, HostOptions options, NameChange change, Prompter prompter, boolean hasChanged, Step showNextSteps) {
        this.before = before;
        this.options = options;
        this.change = change;
        this.prompter = prompter;
        this.showNextSteps = showNextSteps;
        boolean hasHistory = PeerDirectories.isOfPeer(before.peerDir());
        // With the old options, a copy would pose as its original.
        canRollBack = hasChanged && hasHistory && before.isConfigured() && !change.isCopy();
        isRenamed = (hasHistory || change.kind() != NameChange.Kind.NONE) && !before.peerId().equals(options.peerId());
        if (canRollBack) {
            options.previousContents().forEach((path, bytes) -> backups.put(Path.of(path + ".before-setup"), bytes));
        }
    }

    /** @param healthCheck a check that runs after the restart and throws if the peer is not working */
    void run(Step healthCheck, PrintStream err) throws IOException {
        // The hook handles Ctrl-C or a lost terminal. Those also kill systemctl, so both this thread and the hook may call settle().
        Thread shutdownHook = new Thread(() -> {
            if (settle(new IOException("setup was stopped before the peer had started")) != null) {
                err.println("peer: " + settle(null).getMessage());
            }
        }, "setup-stopped");
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        IOException failure = null;
        try {
            start();
            healthCheck.run();
        } catch (IOException e) {
            failure = e;
        }
        failure = settle(failure);
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            Threads.sleep(HOOK_WAIT_MS); // The JVM is shutting down, and exits once the hook has reported the outcome.
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void start() throws IOException {
        SystemService service = new SystemService(options.peerId());
        if (!backups.isEmpty()) {
            ConfigFiles.replace(backups);
            prompter.say("Until the peer has started, the old options are kept in "
                    + backups.keySet().stream().map(Path::toString).collect(Collectors.joining(" and ")) + ". Ctrl-C restores them.");
        }
        if (isRenamed) {
            new SystemService(before.peerId()).disable(); // The old unit would keep the ports and sensors in use.
        }
        prompter.say("Starting " + service.unit() + ". That takes a while on a small host.");
        if (!isSettled) {
            service.restart();
        }
    }

    /**
     * Commits the change, or abandons it if {@code failure} is not null. Only the first call has an effect. Every call returns the error to
     * report, or null on success.
     */
    private synchronized IOException settle(IOException failure) {
        if (!isSettled) {
            isSettled = true;
            try {
                outcome = failure == null ? null : new IOException(giveUp() + failure.getMessage(), failure);
                for (Path backup : backups.keySet()) {
                    Files.deleteIfExists(backup);
                }
            } catch (IOException e) {
                outcome = e;
            }
        }
        return outcome;
    }

    /** Restarts with the old options if possible, so that the host keeps measuring. Returns the start of the error message. */
    private String giveUp() throws IOException {
        if (!canRollBack) {
            showNextSteps.run();
            return "the options are saved, but ";
        }
        change.mark(options, before);
        ConfigFiles.replace(options.previousContents());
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
