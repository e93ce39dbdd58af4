package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.cli.common.Opt;
import sensornet.cli.common.PeerDirectories;
import sensornet.model.payload.Ids;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.device.WiredProbes;
import sensornet.sensor.listen.ListenSettings;
import sensornet.sensor.source.RecordedIds;
import sensornet.sensor.source.SensorIds;

/**
 * Separates the sources of a copied host from those of its original. Under the original's ids, the copy's readings would mix with the
 * original's, and could hide a thaw.
 *
 * @param options the copied options, which still have the original's name
 * @param name the copy's name
 */
record CopiedSensors(HostOptions options, String name, Prompter prompter) {
    /** One word of a shell command, with its quotes. */
    private static final String WORD = "(?:'[^']*+'|\"[^\"]*+\"|[^\\s|;&'\"]++)++";
    /** Matches a Mosquitto client's command up to its client id, and then the id's plain start. A later {@code grep -i} does not match. */
    private static final Pattern CLIENT_ID = Pattern.compile("(mosquitto_\\w+(?:\\s+" + WORD + ")*?\\s+(?:-i|--id)\\s+['\"]?)([\\w.-]*)");

    void separate(Path sysfs) throws IOException {
        removeAbsentProbes(new WiredProbes(sysfs).serials());
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        options.sensors().forEach(spec -> taken.add(spec.id()));
        if (PeerDirectories.isOfPeer(options.peerDir())) {
            taken.addAll(new RecordedIds(options.peerDir()).list());
        }
        List<String> values = new ArrayList<>();
        for (SensorSpec spec : sensorsWithSharing()) {
            String id = needsOwnId(spec) ? claimId(spec.id(), taken) : spec.id();
            String source = spec.argument().isEmpty() ? spec.source() : spec.source() + ":" + withOwnClientId(spec.argument());
            values.add(spec.isNone() ? source : id + "=" + source);
            moveSensorOptions(spec.id(), id);
        }
        options.set(Opt.SENSOR, values);
    }

    /** Removes the options that select a 1-Wire probe of the original. This also makes the ids of the other sources explicit. */
    private void removeAbsentProbes(List<String> connected) {
        List<SensorSpec> absent = options.sensors().stream().filter(KnownProbes::isProbe)
                .filter(probe -> !connected.contains(probe.argument())).toList();
        absent.forEach(probe -> prompter.say("The probe " + probe.argument() + " is not connected here, so it stays with "
                + options.peerId() + ". To add this computer's probes, run setup again."));
        options.removeSensors(absent);
    }

    private List<SensorSpec> sensorsWithSharing() {
        List<SensorSpec> specs = options.sensors();
        // Only this option matters here, and the others may be invalid until the command line has been applied.
        for (String option : options.all(Opt.SENSOR_OPTION).stream().filter(text -> text.matches("([^=]*:)?shared=.*")).toList()) {
            specs = SensorSpec.withOption(specs, option);
        }
        return specs;
    }

    /** Returns false for a source whose sensors both hosts are meant to record. A Bluetooth source is shared by default. */
    private static boolean needsOwnId(SensorSpec spec) {
        boolean isCommon = spec.isBluetooth() || ListenSettings.isListener(spec) || spec.options().isShared(spec.id(), spec.id());
        return !isCommon && !spec.isNone();
    }

    /** Returns an id that is not taken, and adds it to the set. A used id would bring the name, rules and history of another sensor. */
    private String claimId(String copied, Set<String> taken) {
        String id = SensorIds.safe(withOwnName(copied));
        String stem = id.substring(0, Math.min(id.length(), Ids.MAX_LENGTH - "-999".length()));
        for (int n = 2; !taken.add(id); n++) {
            id = stem + "-" + n;
        }
        return id;
    }

    /** For a copy "lab4" of "lab3", this turns "lab3-2" into "lab4-2", and "freezer" into "lab4-freezer". */
    private String withOwnName(String id) {
        Matcher original = Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(options.peerId()) + "(?![A-Za-z0-9])").matcher(id);
        return original.find() ? original.replaceFirst(name) : name + "-" + id;
    }

    /** Changes an MQTT client id, because a broker disconnects a client as soon as another one uses its id. */
    private String withOwnClientId(String command) {
        return CLIENT_ID.matcher(command).replaceAll(match -> {
            prompter.say("A copied command gets its own MQTT client id, so that the broker does not disconnect " + options.peerId() + ".");
            return Matcher.quoteReplacement(match.group(1) + withOwnName(match.group(2)));
        });
    }

    private void moveSensorOptions(String from, String to) {
        options.set(Opt.SENSOR_OPTION, options.all(Opt.SENSOR_OPTION).stream()
                .map(option -> option.startsWith(from + ":") ? to + option.substring(from.length()) : option).toList());
    }

    /** Names the copy's new sensors that no rule covers, and the copied options that setup cannot adapt. */
    static void reportRemainingSteps(HostOptions before, HostOptions after, Prompter prompter) {
        SavedLogbook logbook = new SavedLogbook(before.peerDir());
        List<String> copied = before.sensors().stream().map(SensorSpec::id).toList();
        List<String> unmonitored = after.sensors().stream().filter(spec -> !spec.isNone()).map(SensorSpec::id)
                .filter(id -> !copied.contains(id) && !logbook.isMonitored(id)).toList();
        if (!unmonitored.isEmpty()) {
            prompter.say("Warning: these sensors have new ids, and no rule yet: " + String.join(", ", unmonitored)
                    + ".\nTo monitor them, run setup again and choose 'Names and limits'.");
        }
        if (after.sensors().stream().map(SensorSpec::source).anyMatch(Set.of("follow", "serial")::contains)) {
            prompter.say("Sensors that a source's lines name, such as MQTT topics, keep their ids and rules."
                    + "\nIf a script or its configuration file sets an MQTT client id, change that id on this computer.");
        }
        if (after.has(Opt.ARCHIVE) && after.all(Opt.ARCHIVE).equals(before.all(Opt.ARCHIVE))) {
            prompter.say("Warning: the archive belongs to " + before.peerId() + ". Give this host its own: sudo peer setup --archive DIR");
        }
    }
}
