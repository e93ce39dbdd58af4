package sensornet.cli.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import sensornet.client.PeerClient;
import sensornet.client.PeerStatus;
import sensornet.domain.health.FindingList;
import sensornet.domain.health.SourceProgress;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.findings.MemberFindings;
import sensornet.monitor.notify.NotifySettings;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;
import sensornet.sensor.source.RecordedIds;

/** The checks that setup runs after a host without data has joined: either a new host, or a known host that was reinstalled. */
record NewHost(ServicePeer peer, Prompter prompter) {
    private static final Duration CATCH_UP = Duration.ofSeconds(15);

    /** Monitors this host again if it replaces a retired host of the same name. Returns false if that has failed. */
    boolean undoRetirement(PrintStream out) throws IOException {
        String host = peer.options().peerId();
        ServicePeer.await(CATCH_UP, this::hasCaughtUp);
        if (!peer.client().alarms().retired().contains(host)) {
            return true; // Skip "retire --undo", which could restore a retired sensor that has this host's id.
        }
        if (!peer.run(List.of("retire", host, "--undo"), out)) {
            return false;
        }
        prompter.say("An earlier host named " + host + " was retired. The new host is monitored, so you get an alarm if it fails."
                + "\nIf it is not always on, like a laptop, retire it again:\n  sudo peer retire " + host);
        return true;
    }

    /** Returns false if a channel is found unreachable. Sends no message, since the first host's setup has tested the phones. */
    boolean checkChannels() {
        if (!SetupGroup.proxy(peer.options().variables()).isEmpty()) {
            return true; // Only the service uses the proxy, so skip the check. Doctor shows the service's result.
        }
        boolean reachesAll = true;
        for (NotifySettings.Destination channel : peer.config().notifySettings().destinations()) {
            SendResult result = channel.sender().perform(new Errand.Prove(), null);
            prompter.say(result.isSent() ? "This host reaches channel " + channel.spec().id() + "."
                    : "Warning: this host cannot reach channel " + channel.spec().id() + ": " + result.problem());
            reachesAll &= result.isSent();
        }
        return reachesAll;
    }

    void warnAboutMissing() throws IOException {
        String host = peer.options().peerId();
        // With a long history this wait may time out, but the logbook still lists the monitored sensors.
        ServicePeer.await(CATCH_UP, this::hasCaughtUp);
        SavedLogbook logbook = new SavedLogbook(peer.options().peerDir());
        List<String> sensors = missingSensors(host, logbook);
        if (!sensors.isEmpty()) {
            prompter.say("Warning: " + host + " used to have these sensors, but has not read them since it rejoined: "
                    + String.join(", ", sensors)
                    + ".\nDevices that send to this host reappear automatically. Add the others under their old ids:"
                    + "\n  sudo peer setup --sensor ID=SOURCE");
        }
        List<String> own = peer.config().notifySettings().specs().stream().map(ChannelSpec::id).toList();
        List<String> channels = logbook.channelsOf(host).stream().filter(id -> !own.contains(id)).toList();
        if (!channels.isEmpty()) {
            prompter.say("Warning: " + host + " no longer has these channels: " + String.join(", ", channels)
                    + ".\nThe join line omits channels that run a command, such as SMS. Add each again under its old name:"
                    + "\n  sudo peer setup --notify NAME=URL");
        }
    }

    private boolean hasCaughtUp() throws IOException {
        PeerStatus.Log log = peer.client().status().log();
        return log.delivered() >= log.committed() && peer.client().get(FindingList.PATH, PeerClient::findings).all().stream()
                .noneMatch(finding -> finding.kind().equals(MemberFindings.CATCHING_UP));
    }

    private List<String> missingSensors(String host, SavedLogbook logbook) throws IOException {
        Map<String, String> hosts = logbook.hostsOfSensors();
        new RecordedIds(peer.options().peerDir()).list().stream().filter(id -> id.matches(Pattern.quote(host) + "(-\\d+)?"))
                .forEach(id -> hosts.putIfAbsent(id, host));
        Catalog names = logbook.names();
        // Compare names instead of ids, so that a replaced probe is not reported as missing.
        List<String> read = peer.client().sources().stream().map(SourceProgress::sensor).map(names::name).toList();
        return hosts.keySet().stream().filter(id -> hosts.get(id).equals(host) && !names.isHidden(id) && !read.contains(names.name(id)))
                .map(id -> names.name(id).equals(id) ? id : names.name(id) + " (id " + id + ")").toList();
    }
}
