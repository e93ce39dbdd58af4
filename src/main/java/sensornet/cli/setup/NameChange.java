package sensornet.cli.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.Opt;
import sensornet.cli.common.PeerDirectories;
import sensornet.cli.common.UsageException;
import sensornet.model.Member;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.RenameMark;
import sensornet.sensor.source.SensorIds;

/**
 * What a new {@code --peer-id} means. A renamed host keeps its sensors and its data. A copy, such as a cloned SD card, leaves both to the
 * original.
 *
 * @param otherHosts the ids of the other hosts that answered on the network
 */
record NameChange(Kind kind, List<String> otherHosts) {
    static final String COPY_OPTION = "--copy";
    private static final NameChange NONE = new NameChange(Kind.NONE, List.of());

    /** {@code NONE} also stands for a new name that takes nothing along, as on a host that has never run. */
    enum Kind { NONE, RENAME, COPY }

    /** Decides what the command line means, and gives the sensors their ids. Call it while the options still have the old name. */
    static NameChange prepare(ParseResult line, HostOptions options, Prompter prompter, Path sysfs) throws UsageException, IOException {
        List<String> given = HostOptions.given(line, Opt.PEER_ID);
        boolean keepsName = given.isEmpty() || given.getLast().equals(options.peerId());
        if (keepsName && line.matchedOptionValue(COPY_OPTION, false)) {
            throw new UsageException(COPY_OPTION + " needs a name other than " + options.peerId() + ": add --peer-id NEW-NAME");
        }
        if (keepsName || !options.isConfigured()) {
            return NONE;
        }
        String name = SensorIds.check("peer id", given.getLast());
        List<Member> answering = AnsweringHosts.besides(options);
        Kind kind = decide(line, options, answering, prompter);
        if (kind == Kind.COPY) {
            new CopiedSensors(options, name, prompter).separate(sysfs);
        } else if (hasRun(options)) {
            options.removeSensors(List.of()); // This only makes the ids explicit, so sensors keep their names and rules.
        } else {
            SourceIds.write(options, false);
        }
        return new NameChange(kind, answering.stream().map(Member::id).toList());
    }

    private static boolean hasRun(HostOptions options) {
        return PeerDirectories.isOfPeer(options.peerDir()) || Files.exists(new RenameMark(options.peerDir()).file());
    }

    private static Kind decide(ParseResult line, HostOptions options, List<Member> answering, Prompter prompter) throws IOException {
        String former = options.peerId();
        Optional<Member> original = answering.stream().filter(host -> host.id().equals(former)).findAny();
        boolean canMove = hasRun(options) && !options.path().startsWith(options.peerDir()); // The options and the key must stay in place.
        Kind unlessCopy = canMove ? Kind.RENAME : Kind.NONE;
        if (line.hasMatchedOption(COPY_OPTION)) {
            return line.matchedOptionValue(COPY_OPTION, true) ? Kind.COPY : unlessCopy;
        }
        if (original.isEmpty() && !hasRun(options)) {
            return Kind.NONE;
        }
        prompter.say("\n" + AnsweringHosts.describe(answering));
        original.ifPresent(host -> prompter.say("Another computer, at " + host.host() + ", is running as " + former + "."));
        if (prompter.isOnTerminal()) {
            return askIfCopy(options, original.isPresent(), prompter) ? Kind.COPY : unlessCopy;
        }
        if (original.isEmpty()) {
            prompter.say("No other computer answers as " + former + ", so setup renames this host. A copy needs " + COPY_OPTION + ".");
        }
        return original.isPresent() ? Kind.COPY : unlessCopy;
    }

    private static boolean askIfCopy(HostOptions options, boolean originalAnswers, Prompter prompter) throws IOException {
        // A stopped peer may as well be a refused copy whose original is switched off now, so Enter decides nothing there.
        String unlessOriginalAnswers = DataDirectory.isInUse(options.peerDir()) ? "no" : "";
        prompter.say("A copy, such as a cloned SD card, gets its own sensor ids. A renamed host keeps its sensors and its data.");
        return prompter.ask("Is this computer a copy of " + options.peerId() + "? (yes/no)",
                originalAnswers ? "yes" : unlessOriginalAnswers, answer -> switch (answer.toLowerCase(Locale.ROOT)) {
                    case "y", "yes", "copy" -> true;
                    case "n", "no", "rename", "renamed" -> false;
                    default -> throw new IllegalArgumentException("type yes for a copy, or no to rename " + options.peerId());
                });
    }

    boolean isCopy() {
        return kind == Kind.COPY;
    }

    boolean isRename() {
        return kind == Kind.RENAME;
    }

    /** Returns whether the old name's directory becomes that of the new name: see {@link RenameMark#formerDirectory}. */
    boolean movesData(HostOptions before, HostOptions after) {
        return isRename() && before.dataDir().equals(after.dataDir()) && !Files.exists(after.peerDir());
    }

    /**
     * Tells the peer that starts with {@code to} which names it had, including those of a rename that is still unfinished. With the
     * arguments swapped, this takes a rename back.
     */
    void mark(HostOptions from, HostOptions to) throws IOException {
        ConfigFiles.replace(markFile(from, to));
        deleteMark(from);
    }

    /** Returns the file that {@link #mark} writes, or none if this is not a rename. */
    Map<Path, byte[]> markFile(HostOptions from, HostOptions to) throws IOException {
        if (!isRename()) {
            return Map.of();
        }
        List<String> formerIds = Stream.concat(Stream.of(from.peerId()), new RenameMark(from.peerDir()).formerIds().stream())
                .filter(id -> !id.equals(to.peerId())).toList();
        byte[] lines = (String.join("\n", formerIds) + "\n").getBytes(StandardCharsets.US_ASCII);
        return Map.of(new RenameMark(to.peerDir()).file(), lines);
    }

    void deleteMark(HostOptions host) throws IOException {
        if (isRename()) {
            Files.deleteIfExists(new RenameMark(host.peerDir()).file());
        }
    }

    /** Moves a stopped peer's data at once, so that another run of setup finds it. Otherwise the peer does that at its next startup. */
    void moveDataIfStopped(HostOptions after) throws IOException {
        RenameMark mark = new RenameMark(after.peerDir());
        if (isRename() && mark.formerDirectory().filter(DataDirectory::isInUse).isEmpty()) {
            mark.moveData();
        }
    }

    /** Says how to stop the peer with the old name, for when setup does not control the service. */
    void explainOldPeer(HostOptions before, Prompter prompter) {
        if (kind == Kind.NONE) {
            return;
        }
        if (before.path().startsWith(SystemService.CONFIG)) {
            prompter.say("\nSwitch off the old name's service:\n  sudo systemctl disable --now "
                    + new SystemService(before.peerId()).unit());
        } else if (DataDirectory.isInUse(before.peerDir())) {
            prompter.say("\nStop the peer " + before.peerId() + " on this computer.");
        }
    }

    void report(HostOptions before, HostOptions after, Prompter prompter) {
        if (isRename()) {
            prompter.say(before.peerId() + " is renamed to " + after.peerId() + ", and its sensors keep their ids and rules."
                    + "\nOnce " + after.peerId() + " runs, the old name raises no alarm.");
            new SavedLogbook(before.peerDir()).rules().stream().filter(Rule::isAboutHosts)
                    .filter(rule -> rule.subject().matches(before.peerId()) && !rule.subject().matches(after.peerId()))
                    .forEach(rule -> prompter.say("Warning: the rule '" + rule.text() + "' does not cover " + after.peerId()
                            + ": change it with sudo peer alarm edit"));
        } else if (isCopy()) {
            prompter.say(after.peerId() + " is a copy of " + before.peerId() + ", and fetches the history and rules from the group."
                    + "\nOnce it has joined, you can delete " + before.peerDir() + " on this computer.");
            CopiedSensors.reportRemainingSteps(before, after, prompter);
        }
    }
}
