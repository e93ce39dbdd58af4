package sensornet.cli.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sensornet.base.Threads;
import sensornet.cli.common.PeerDirectories;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.RenameMark;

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
    /** The files that have a backup. A rollback only renames the backups, so it also works if the disk has filled up. */
    private final List<Path> backedUp = new ArrayList<>();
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
    }

    /** @param healthCheck a check that runs after the restart and throws if the peer is not working */
    void run(Step healthCheck, PrintStream err) throws IOException {
        if (canRollBack) {
            backUp();
        }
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

    /** The backups also let the user roll back manually if a power failure interrupts setup. */
    private void backUp() throws IOException {
        Map<Path, byte[]> files = new LinkedHashMap<>(change.markFile(options, before));
        files.putAll(options.previousContents());
        Map<Path, byte[]> backups = new LinkedHashMap<>();
        files.forEach((file, bytes) -> backups.put(backupOf(file), bytes));
        try {
            ConfigFiles.replace(backups);
        } catch (IOException e) {
            throw new IOException("the options are saved, but the peer was not restarted: " + e.getMessage() + ", and run setup again", e);
        }
        backedUp.addAll(files.keySet());
        if (!options.previousContents().isEmpty()) {
            prompter.say("Until the peer has started, the old options are kept in " + options.previousContents().keySet().stream()
                    .map(file -> backupOf(file).toString()).sorted().collect(Collectors.joining(" and ")) + ". Ctrl-C restores them.");
        }
    }

    private static Path backupOf(Path file) {
        return Path.of(file + ".before-setup");
    }

    private void start() throws IOException {
        SystemService service = new SystemService(options.peerId());
        if (isRenamed) {
            new SystemService(before.peerId()).disable(); // The old unit would keep the ports and sensors in use.
        }
        Optional<Path> former = new RenameMark(options.peerDir()).formerDirectory().filter(DataDirectory::isInUse);
        if (former.isPresent() && !isRenamed) { // An earlier setup has renamed the host without starting the peer.
            new SystemService(former.get().toFile().getName()).disable();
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
                for (Path file : backedUp) {
                    Files.deleteIfExists(backupOf(file));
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
        for (Path file : backedUp) {
            ConfigFiles.rename(backupOf(file), file);
        }
        change.deleteMark(options);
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
