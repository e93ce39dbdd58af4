package sensornet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.base.host.Sandbox;
import sensornet.domain.health.Finding;
import sensornet.http.mdns.GroupName;
import sensornet.monitor.findings.DiskFindings;
import sensornet.monitor.findings.MemberFindings;
import sensornet.monitor.status.DiskSpace;
import sensornet.replication.PeerProtocol;
import sensornet.replication.store.Store;

/** Collects the warnings of a peer's components for {@code /status} and the findings. Thread-safe, and does not block. */
record PeerWarnings(String host, DiskSpace space, Store store, DiskFindings disk, PeerLogbook logbook, PeerServices services) {
    /** A problem and what it means for the user. {@code /status} shows only the cause, while a finding begins with the meaning. */
    private record Warning(Finding cause, String meaning) {
    }

    /** Returns the {@code warnings} of {@code /status}. Do not add new kinds, because any warning makes {@code status} exit with 3. */
    List<String> lines() {
        return all().map(warning -> warning.cause().text()).toList();
    }

    /** @param name the group's mDNS name, or null without {@code --mdns} */
    List<Finding> findings(PeerProtocol protocol, GroupName name) {
        List<Finding> found = new ArrayList<>(all().map(warning -> warning.cause().meaning(warning.meaning())).toList());
        found.addAll(disk.list());
        found.addAll(logbook.findings(protocol.group()));
        protocol.avoidedLeaders().forEach(leader -> found.add(MemberFindings.cannotJoin(host, leader)));
        Optional.ofNullable(name).flatMap(GroupName::conflict).ifPresent(conflict -> found.add(
                Finding.advice("name_taken", "", "the dashboard has moved. " + conflict, "peer link prints the current address")));
        return found;
    }

    private Stream<Warning> all() {
        return Stream.concat(hostWarnings(), sharingWarnings());
    }

    private Stream<Warning> hostWarnings() {
        DiskSpace.Room room = space.room();
        return Stream.of(
                trouble("disk_filling", " is running out of disk space for readings", room == null ? null : room.warning(),
                        "free some space, or keep fewer readings with peer setup --keep-for"),
                trouble("expiry", " keeps old readings too long, or has removed some too early", Sandbox.explain(store.trimTrouble()),
                        "check its clock, --keep-for and --archive"),
                trouble("sensors_refused", " does not record or monitor new sensors", services.limit().warning(), "see its log"),
                trouble("logbook_unwritable", " cannot save alarms and changes", logbook.warning(), "free some space, or replace its disk"))
                .flatMap(Optional::stream);
    }

    /** @param meaning the rest of a sentence that begins with the host's name */
    private Optional<Warning> trouble(String kind, String meaning, String warning, String remedy) {
        return Optional.ofNullable(warning).map(text -> new Warning(Finding.trouble(kind, host, text, remedy), host + meaning));
    }

    /** Returns the warnings about shared sensors. They omit this host's name, so a warning from several hosts is listed once. */
    private Stream<Warning> sharingWarnings() {
        return services.sharingReport().warnings().stream()
                .map(warning -> new Warning(Finding.trouble("shared_sensor", "", warning, "the dashboard shows which hosts receive it"),
                        "a sensor that several hosts share may get gaps or doubled readings"));
    }
}
