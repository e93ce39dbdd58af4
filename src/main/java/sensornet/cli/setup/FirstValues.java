package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sensornet.cli.common.PeerDirectories;
import sensornet.domain.health.SourceProgress;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.replication.csvfile.CsvName;
import sensornet.replication.csvfile.SensorFile;
import sensornet.replication.csvfile.StoredRow;
import sensornet.sensor.SensorSpec;

/**
 * Waits for the first value of each new source and shows it. This proves that the source works in the service, which runs programs as a
 * different user and in a different directory than the user's terminal.
 */
final class FirstValues {
    /** The source types that setup does not wait for, because they depend on an external sender or produce no values. */
    private static final Set<String> NOT_AWAITED = Set.of("listen", "bluetooth", "stdin", "none");

    private final ServicePeer peer;
    /** The ids that the peer gives to the new sources that setup waits for. */
    private final List<String> awaited = new ArrayList<>();

    /** Must be called before the peer starts and creates its journal, because all sources count as new if there is no journal. */
    FirstValues(HostOptions before, ServicePeer peer) {
        this.peer = peer;
        List<SensorSpec> old = PeerDirectories.isOfPeer(before.peerDir()) ? sourcesOf(before) : List.of();
        List<SensorSpec> sources = peer.options().sensors();
        for (int i = 0; i < sources.size(); i++) {
            if (!old.contains(sources.get(i)) && !NOT_AWAITED.contains(sources.get(i).source())) {
                awaited.add(peer.config().sensing().sensors().get(i).id());
            }
        }
    }

    private static List<SensorSpec> sourcesOf(HostOptions options) {
        try {
            return options.sensors();
        } catch (IllegalArgumentException e) {
            return List.of(); // The old options are invalid, so no peer has run with them.
        }
    }

    void show(Duration limit, Prompter prompter) throws IOException {
        if (awaited.isEmpty()) {
            return;
        }
        prompter.say("");
        if (!haveAllArrived() && !limit.isNegative()) {
            prompter.say("Waiting up to a minute for the first values ...");
            ServicePeer.await(limit, this::haveAllArrived);
        }
        for (SourceProgress source : progress()) {
            prompter.say(recorded(source).map(values -> "The service has recorded " + source.sensor() + ": " + values)
                    .orElseGet(() -> withoutValue(source)));
        }
    }

    private List<SourceProgress> progress() throws IOException {
        return peer.client().sources().stream().filter(source -> awaited.contains(source.source())).toList();
    }

    private boolean haveAllArrived() throws IOException {
        List<SourceProgress> sources = progress();
        for (SourceProgress source : sources) {
            if (!source.standsBy() && recorded(source).isEmpty()) {
                return false;
            }
        }
        return !sources.isEmpty(); // The list is empty at first, because the peer answers requests before it starts its sources.
    }

    /** Returns the source's newest recorded values as text, if any. Ignores rows left by an earlier source with the same id. */
    private Optional<String> recorded(SourceProgress source) throws IOException {
        if (source.first().isEmpty()) {
            return Optional.empty();
        }
        try (SensorFile file = new SensorFile(peer.options().peerDir().resolve(CsvName.of(source.sensor())))) {
            List<String> columns = file.columns();
            return file.newestRows(1, -1).stream().filter(row -> row.millis() >= SensorFile.millis(source.first())).findAny()
                    .map(row -> inWords(row, columns));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static String inWords(StoredRow row, List<String> columns) {
        List<String> words = new ArrayList<>();
        int firstValue = columns.indexOf(Rule.TEMPERATURE);
        for (int i = 0; i < row.values().size(); i++) {
            if (!row.values().get(i).isEmpty()) {
                ColumnMeaning meaning = ColumnMeaning.of(columns.get(firstValue + i));
                words.add(meaning.label() + " " + meaning.reading(Double.parseDouble(row.values().get(i)), TemperatureScale.C));
            }
        }
        return String.join(", ", words);
    }

    private static String withoutValue(SourceProgress source) {
        if (source.standsBy()) {
            return source.sensor() + " works on this host. It is a shared sensor, and another host is currently recording it.";
        }
        if (!source.first().isEmpty()) {
            return "Warning: sensor " + source.sensor() + " has reported a value, but the group has not recorded it: see sudo peer doctor";
        }
        return "Warning: sensor " + source.sensor() + " has reported no value: "
                + (source.trouble().isEmpty() ? "it has sent neither data nor an error so far. Check again with sudo peer status"
                        : source.trouble());
    }
}
