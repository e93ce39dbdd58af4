package sensornet.cli.command;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.AnyPeer;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.client.PeerClient;
import sensornet.sensor.imports.undo.ImportListing;
import sensornet.sensor.imports.undo.ImportUndo;

/** Fetches and formats the table of past imports for {@code peer import --list}. */
final class ImportList {
    /** The response timeout. It is long because the peer scans its whole logbook for old imports. */
    private static final int TIMEOUT_MS = 300_000;
    private static final int MAX_SENSORS = 3;

    private ImportList() {
    }

    static String fetch(ParseResult line) throws UsageException, IOException {
        return AnyPeer.read(line, TIMEOUT_MS, ImportList::fetchFrom);
    }

    private static String fetchFrom(PeerClient peer) throws IOException {
        List<ImportListing> imports = peer.get(ImportUndo.LIST, answer -> ImportListing.read(answer.members()));
        Map<String, String> names = new HashMap<>();
        peer.sensors().forEach(sensor -> sensor.ids().forEach(id -> names.put(id, sensor.name())));
        return table(imports, new ImportNames(names, List.of()));
    }

    private static String table(List<ImportListing> imports, ImportNames names) {
        Table table = new Table("ID", "WHEN", "BY", "WHAT", "SENSORS", "FIRST", "LAST", "STATE");
        for (ImportListing each : imports) {
            List<String> sensors = each.sensors().stream().map(names::label).toList();
            String what = each.summary().replaceFirst("^import of ", "");
            String some = String.join(" ", sensors.stream().limit(MAX_SENSORS).toList()) + (sensors.size() > MAX_SENSORS ? " ..." : "");
            String state = each.undone().map(undone -> "undone by " + undone.by()).orElse(each.canUndo() ? "in use" : "in use, no undo");
            table.row(each.id(), each.made().at().truncatedTo(ChronoUnit.SECONDS), each.made().by(), what, some, each.from(), each.to(),
                    state);
        }
        return imports.isEmpty() ? "Nothing has been imported.\n" : table.toString();
    }
}
