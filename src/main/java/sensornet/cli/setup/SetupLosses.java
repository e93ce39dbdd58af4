package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.PeerConfig;
import sensornet.base.text.DurationText;
import sensornet.cli.common.Opt;
import sensornet.cli.common.PeerDirectories;
import sensornet.client.PeerClient;
import sensornet.domain.choice.BluetoothIds;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Person;
import sensornet.replication.csvfile.CsvBlocks;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.net.Interfaces;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.replication.store.directory.VolatileDisk;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.source.RecordedIds;
import sensornet.sensor.text.FieldOption;
import sensornet.tls.GroupKey;

/**
 * Finds what a change of options would delete or leave unmonitored. It compares the options before and after, so changes from the command
 * line, the menu and a join line all get the same checks.
 */
final class SetupLosses {
    /** The number of expiring rows at which counting stops. Counting years of history would take minutes on a small host. */
    private static final long MAX_COUNTED_ROWS = 1_000_000;
    /** Setup warns about a sensor interval this long or longer, because a freezer can thaw between two readings. */
    private static final Duration LONG_INTERVAL = Duration.ofHours(1);

    private final HostOptions before;
    private final HostOptions after;
    private final NameChange change;
    private final PeerConfig next;
    private final SavedLogbook logbook;
    private final KnownProbes probes;
    private final List<String> others;
    private final List<String> losses = new ArrayList<>();

    private SetupLosses(HostOptions before, HostOptions after, NameChange change) throws IOException {
        this.before = before;
        this.after = after;
        this.change = change;
        next = after.check();
        logbook = new SavedLogbook(before.peerDir());
        probes = KnownProbes.in(before.peerDir());
        others = Stream.concat(otherHosts().stream(), change.otherHosts().stream()).distinct().toList();
    }

    /**
     * Returns a warning for each loss. On a host without a history, only the file system and the retention period are checked.
     *
     * @param questions supplies the sensors that are being replaced or removed
     * @param joins whether the group's options come from a join line
     */
    static List<String> of(HostOptions before, HostOptions after, SetupQuestions questions, boolean joins, NameChange change)
            throws IOException {
        SetupLosses found = new SetupLosses(before, after, change);
        if (!PeerDirectories.isOfPeer(after.peerDir())) {
            VolatileDisk.at(after.peerDir()).ifPresent(problem -> found.losses.add(problem.what() + ": " + problem.remedy() + "."));
        }
        if (!PeerDirectories.isOfPeer(before.peerDir()) && !PeerDirectories.isOfPeer(after.peerDir())) {
            if (!joins) { // A joining host must accept the group's retention period.
                found.checkExpiry();
            }
            return found.losses;
        }
        found.checkExpiry();
        found.checkHistory();
        if (!change.isCopy()) { // The original goes on measuring its sensors.
            found.checkSensors(found.keptSensors(questions.probes()), questions.replaced());
        }
        found.checkChannels();
        found.checkPeople();
        if (!joins) {
            found.checkGroup();
        }
        return found.losses;
    }

    /** Returns the other hosts in the current view. To be cautious, assumes that there are none if the peer cannot be queried. */
    private List<String> otherHosts() {
        try {
            Optional<PeerClient> peer = RunningPeer.in(before.peerDir(), next.isNamedByCertificate() ? next.tls() : null);
            return peer.isEmpty() ? List.of()
                    : peer.get().status().view().ids().stream().filter(id -> !id.equals(before.peerId())).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private boolean changes(Opt opt) {
        String byDefault = String.valueOf(opt.byDefault);
        return !before.get(opt, byDefault).equals(after.get(opt, byDefault));
    }

    private void checkExpiry() throws IOException {
        if (next.storage().keepFor() == null || !changes(Opt.KEEP_FOR)) {
            return;
        }
        Instant limit = Instant.now().minus(next.storage().keepFor());
        Path peerDir = PeerDirectories.isOfPeer(after.peerDir()) ? after.peerDir() : before.peerDir();
        long rows = PeerDirectories.isOfPeer(peerDir) ? rowsBefore(limit.toEpochMilli(), peerDir) : 0;
        boolean isShort = next.storage().keepFor().toDays() == 0;
        if (rows > 0 || isShort) {
            losses.add("--keep-for " + after.get(Opt.KEEP_FOR, "") + " means " + DurationText.words(next.storage().keepFor().toMillis())
                    + (isShort ? " (a year is 365d)" : "") + ". It permanently deletes all older readings"
                    + firstToGo(rows, limit)
                    + (next.storage().archive() == null ? "." : ". Only the archive keeps them."));
        } else if (logbook.hasImportBefore(limit.toEpochMilli())) {
            // Imported rows come after newer rows in the files, so rowsBefore() can miss them.
            losses.add("With --keep-for " + after.get(Opt.KEEP_FOR, "") + ", the imported readings from before "
                    + limit.truncatedTo(ChronoUnit.SECONDS) + " expire too.");
        }
    }

    private static String firstToGo(long rows, Instant limit) {
        if (rows == 0) {
            return "";
        }
        return ", beginning with " + (rows >= MAX_COUNTED_ROWS ? "at least " : "") + rows + " recorded before "
                + limit.truncatedTo(ChronoUnit.SECONDS);
    }

    /**
     * Counts the rows older than {@code limit} (epoch milliseconds). Rows expire from the start of a file, so each file is read only up to
     * the first block without an old row.
     */
    private static long rowsBefore(long limit, Path peerDir) throws IOException {
        LongSummaryStatistics old = new LongSummaryStatistics();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(peerDir, "*" + CsvName.SUFFIX)) {
            for (Path file : files) {
                try (CsvBlocks blocks = new CsvBlocks(file, row -> row.time() >= limit)) {
                    long counted = -1;
                    for (long at = blocks.headerLength;
                            counted < old.getCount() && old.getCount() < MAX_COUNTED_ROWS; at += blocks.length) {
                        counted = old.getCount();
                        blocks.read(at, blocks.buf.length);
                        blocks.forEach(row -> old.accept(row.time()));
                    }
                }
            }
        }
        return old.getCount();
    }

    private void checkHistory() {
        Path old = before.peerDir().toAbsolutePath().normalize();
        boolean changesDirectory = PeerDirectories.isOfPeer(old) && !old.equals(after.peerDir().toAbsolutePath().normalize());
        boolean historyIsElsewhere = change.isCopy() || !others.isEmpty();
        if (changesDirectory && !change.movesData(before, after) && !historyIsElsewhere) {
            losses.add("The history and all rules and names stay behind in " + old + ", and no other host is running to supply a copy."
                    + (PeerDirectories.isOfPeer(after.peerDir()) ? " This host will use the data in " + after.peerDir() + "."
                    : " To keep them, stop the peer and copy that directory to " + after.peerDir() + " first."));
        }
        if (others.contains(after.peerId())) {
            losses.add("Another host is called " + after.peerId() + ", and host names must be unique in a group.");
        }
        if (changes(Opt.KEEP_DATA) && !next.continuesData()) {
            losses.add("With --keep-data=false, a peer does not keep its history and rules across a restart.");
        }
        if (changes(Opt.QUORUM) && next.protocol().options().quorum() > others.size() + 1) {
            losses.add("With --quorum " + next.protocol().options().quorum()
                    + ", nothing is recorded or monitored until that many hosts are running.");
        }
    }

    /** Returns the sensors after the change. A renamed host takes along the probes that were added on the dashboard. */
    private List<SensorSpec> keptSensors(AddedProbes added) {
        List<SensorSpec> takenAlong = change.isRename() ? logbook.addedProbes(before.peerId()) : List.of();
        return Stream.concat(inUse(added).stream(), takenAlong.stream()).toList();
    }

    private List<SensorSpec> inUse(AddedProbes added) {
        return added.withOptions().stream().filter(spec -> !logbook.isLeftover(spec, before.peerId())).toList();
    }

    private void checkSensors(List<SensorSpec> kept, Collection<String> replaced) throws IOException {
        List<SensorSpec> known;
        try {
            known = inUse(new AddedProbes(before));
        } catch (IllegalArgumentException e) {
            return; // The old sensor options are invalid, so no peer has run with them.
        }
        for (SensorSpec old : known) {
            if (!mayBeMonitored(old) || old.source().equals("none") || replaced.contains(old.id())) {
                continue;
            }
            String name = logbook.names().name(old.id());
            List<String> ids = logbook.names().ids(old.id());
            if (kept.stream().noneMatch(spec -> ids.contains(spec.id()) && !spec.source().equals("none")
                    && (!spec.isMock() || old.isMock()))) {
                losses.add(name + " (" + old.source() + ") will no longer be measured. Its rules stay, and will raise a silence alarm.");
            } else if (changes(Opt.SENSOR_INTERVAL) && next.sensing().interval().compareTo(LONG_INTERVAL) >= 0) {
                losses.add(name + " is measured only every " + DurationText.words(next.sensing().interval().toMillis()) + ".");
            }
        }
        checkBluetooth(known, kept);
        after.all(Opt.SENSOR_OPTION).stream().filter(option -> option.matches("([^=]*:)?(only|drop|\\w+-range)=.*")
                && !logbook.rules().isEmpty() && !before.all(Opt.SENSOR_OPTION).contains(option))
                .filter(option -> FieldOption.parse(option).filter(FieldOption::dropsLabel).isEmpty())
                .forEach(option -> losses.add("No rule can monitor the values that --sensor-option " + option + " leaves out."));
    }

    /**
     * Warns about monitored Bluetooth thermometers that the new address list omits. The list replaces the old one, so a user who gives only
     * a new address would lose the other thermometers.
     */
    private void checkBluetooth(List<SensorSpec> known, List<SensorSpec> kept) throws IOException {
        if (kept.stream().noneMatch(SensorSpec::isBluetooth) || !PeerDirectories.isOfPeer(before.peerDir())) {
            return;
        }
        for (String id : new RecordedIds(before.peerDir()).list()) {
            if (hears(known, id) && !hears(kept, id) && logbook.isMonitored(id)) {
                losses.add(logbook.names().name(id) + " is not in the new list of Bluetooth addresses,"
                        + " so this host no longer records it.");
            }
        }
    }

    private static boolean hears(List<SensorSpec> sources, String id) {
        return sources.stream().anyMatch(spec -> spec.isBluetooth() && BluetoothIds.isAmong(id, spec.argument()));
    }

    /**
     * Returns whether a rule may cover one of the source's sensors. The sensor ids are unknown for a stream, and for a program that has
     * never reported under the source's id. For those sources, returns whether any rule exists.
     */
    private boolean mayBeMonitored(SensorSpec spec) {
        boolean hasOtherIds = SetupQuestions.STREAMS.contains(spec.source())
                || (spec.source().equals("exec") && !Files.exists(before.peerDir().resolve(CsvName.of(spec.id()))));
        return hasOtherIds ? !logbook.rules().isEmpty() : probes.idsOf(spec).anyMatch(logbook::isMonitored);
    }

    private void checkChannels() {
        if (before.has(Opt.NOTIFY) && !after.has(Opt.NOTIFY)) {
            losses.add("This host has no channel left, so it cannot notify anybody of an alarm.");
            return;
        }
        if (HostChannels.hasImmediateChannel(before) && !HostChannels.hasImmediateChannel(after)) {
            losses.add("Every remaining channel has a delay (after=), so this host notifies nobody immediately.");
        }
        List<String> kept = Stream.concat(next.notifySettings().specs().stream().map(ChannelSpec::name),
                logbook.people().stream().map(Person::name)).toList();
        for (Rule rule : logbook.rules()) {
            List<String> named = rule.channel() == null ? List.of() : List.of(rule.channel().split(",\\s*"));
            if (named.stream().noneMatch(kept::contains)
                    && named.stream().anyMatch(name -> before.all(Opt.NOTIFY).stream().anyMatch(url -> url.startsWith(name + "=")))) {
                losses.add("The rule '" + rule.textFor(logbook.names().name(rule.subject().text()))
                        + "' loses its channel. After setup, update the rule with 'peer alarm edit'.");
            }
        }
    }

    private void checkPeople() {
        List<String> names = logbook.people().stream()
                .filter(person -> HostChannels.hasBaseOf(person, before) && !HostChannels.hasBaseOf(person, after))
                .map(Person::name).sorted().toList();
        if (!names.isEmpty()) {
            losses.add("These people's topics are derived from a topic that you are removing: " + String.join(", ", names)
                    + ". Once it is removed from every host, they get no alarms until you press 'New code' on the dashboard"
                    + " and they scan their new codes.");
        }
    }

    private void checkGroup() throws IOException {
        // A stopped peer has no view, so assume that the other hosts in the logbook are still running.
        List<String> otherMembers = DataDirectory.isInUse(before.peerDir()) ? others
                : logbook.hosts().stream().filter(host -> !host.equals(before.peerId())).toList();
        if (otherMembers.isEmpty()) {
            return;
        }
        List<String> own = before.key().keys().stream().map(GroupKey::fingerprint).toList();
        boolean involvesKey = before.key().isNamed() || after.key().isNamed();
        boolean hasOtherKey = involvesKey && after.key().keys().stream().noneMatch(key -> own.contains(key.fingerprint()));
        List<String> causes = Stream.concat(SetupGroup.MUST_MATCH.stream().filter(this::changes).map(opt -> opt.flag),
                hasOtherKey ? Stream.of("key") : Stream.empty()).toList();
        List<String> refused = Stream.of(Opt.PRIORITY, Opt.QUORUM, Opt.KEEP_FOR).filter(this::changes).map(opt -> opt.flag).toList();
        if (!refused.isEmpty() && refused.containsAll(causes)) {
            losses.add("With a different " + String.join(" and ", refused) + ", this host cannot start in a group with "
                    + String.join(", ", otherMembers)
                    + ". Stop the peer on every host first, and then make this change on each.");
        } else if (!causes.isEmpty()) {
            losses.add("With a different " + String.join(" and ", causes) + ", this host and " + String.join(", ", otherMembers)
                    + " will record separately and report each other as missing, until you "
                    + (after.key().isDeclined() ? "make the same change" : "paste the new join line") + " on the other hosts.");
        }
        if (changes(Opt.BIND) && Interfaces.isThisMachineOnly(next.network().bind())) {
            losses.add("With --bind " + next.network().bind() + ", this host no longer reaches " + String.join(", ", otherMembers) + ".");
        }
    }
}
