package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.cli.common.ConfigReader;
import sensornet.cli.common.Opt;
import sensornet.cli.common.RawOptions;
import sensornet.cli.common.Secrets;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.domain.choice.ProbeClaim;
import sensornet.domain.choice.ProbeIds;
import sensornet.monitor.catalog.Catalog;
import sensornet.sensor.SensorSpec;

/**
 * Lists the options of this host's service and the probe behind each sensor name, for someone who takes over an installation. It needs no
 * running peer.
 */
final class HostOverview {
    private HostOverview() {
    }

    static String of(HostOptions options) throws UsageException, IOException {
        if (!Files.exists(options.path())) {
            throw new IOException("there is no " + options.path() + ": run peer setup, or give another --config-dir");
        }
        Map<String, String> variables = options.variables();
        List<String> unitArgs = !options.path().startsWith(SystemService.CONFIG) ? List.of("--peer-id=" + options.peerId())
                : List.of("--peer-id=" + options.peerId(), "--keep-data", "--data-dir=" + options.dataDir(),
                        "--log-dir=" + SystemService.FIXED.get(Opt.LOG_DIR));
        try {
            RawOptions raw = RawOptions.read(unitArgs, variables);
            String table = ConfigReader.table(raw, ConfigReader.read(raw)).replace(" command line\n", " the service\n");
            for (String name : variables.keySet()) {
                table = table.replace(" environment " + name + "\n", " " + options.pathOf(name) + "\n");
            }
            return table + "\n" + sensors(options);
        } catch (UsageException e) {
            throw new UsageException(Secrets.hide(e.getMessage(), List.of(), variables));
        }
    }

    /** Builds the sensor table. For another host's sensor, host and probe are shown only if the probe has a serial number. */
    private static Table sensors(HostOptions options) {
        SavedLogbook logbook = new SavedLogbook(options.peerDir());
        Catalog names = logbook.names();
        ProbeIds probes = logbook.probes();
        List<SensorSpec> own = new AddedProbes(options).withOptions().stream()
                .filter(spec -> !spec.source().equals("none") && !logbook.isLeftover(spec, options.peerId())).toList();
        Table table = new Table("sensor", "id", "host", "probe");
        List<String> ids = Stream.of(own.stream().map(SensorSpec::id), probes.claims().stream().map(ProbeClaim::id),
                names.names().keySet().stream())
                .flatMap(some -> some).distinct().sorted(Comparator.comparing(names::name).thenComparing(id -> id)).toList();
        for (String id : ids) {
            Optional<ProbeClaim> probe = probes.ofId(id);
            Optional<String> source = own.stream().filter(spec -> spec.id().equals(id)).findFirst()
                    .map(spec -> Opt.SENSOR.show(spec.source() + (spec.argument().isEmpty() ? "" : ":" + spec.argument())));
            boolean isRemoved = source.isEmpty() && probe.filter(claim -> claim.host().equals(options.peerId())).isPresent()
                    && own.stream().noneMatch(spec -> spec.source().equals("hwmon") && !ProbeIds.isSerial(spec.argument()));
            String host = source.isPresent() ? options.peerId() : probe.map(ProbeClaim::host).orElse(null);
            String device = probe.map(claim -> claim.serial() + (isRemoved ? " (removed)" : "")).or(() -> source).orElse(null);
            table.row(names.name(id), id, host, device);
        }
        return table;
    }
}
