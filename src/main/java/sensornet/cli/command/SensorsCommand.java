package sensornet.cli.command;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.ChangeOptions;
import sensornet.cli.common.Opt;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.cli.setup.AddedProbes;
import sensornet.sensor.device.HostSensors;

/** {@code sensors}: lists the sensors of this host with a current value and the option that selects each. */
public final class SensorsCommand implements Subcommand {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final List<String> HEADER = List.of("SENSOR", "°C", "%", "hPa", "OPTION");

    private final Path sysfs;
    /** The sensor names of the probes that were added on the dashboard, by serial number. */
    private final Map<String, String> added = new HashMap<>();

    public SensorsCommand() {
        this(null);
    }

    /** @param sysfs in place of {@code /sys}, or null */
    SensorsCommand(Path sysfs) {
        this.sysfs = sysfs;
    }

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("sensors")
                .addOption(OptionSpec.builder("--format").paramLabel("FORMAT").type(String.class).defaultValue("table")
                        .description("table, or json: an array with one object per line. Default: table.").build());
        spec.usageMessage().header("Lists this host's sensors, each with its current value and the option that selects it.",
                        "", "  java -jar peer.jar sensors", "")
                .footer("", "Looks for IIO devices (BME280, SCD30, light ...) and hwmon chips (processor, fans, SHT3x ...) in /sys.",
                        "Also lists serial ports, without opening them: put the baud rate of the device after the @.",
                        "Programs can be sensors too: --sensor exec:COMMAND, --sensor follow:COMMAND.",
                        "Exit codes: 0 at least one sensor, 1 none, 2 bad usage.");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        String format = line.matchedOptionValue("--format", "table");
        if (!format.equals("table") && !format.equals("json")) {
            throw new UsageException("--format " + format + " must be one of table, json");
        }
        List<HostSensors.Found> found = find();
        added.putAll(AddedProbes.namesIn(ChangeOptions.OF_SERVICE));
        added.putAll(AddedProbes.namesIn(Path.of(System.getenv().getOrDefault(Opt.DATA_DIR.variable(), Opt.DATA_DIR.byDefault))));
        if (format.equals("json")) {
            out.println(found.isEmpty() ? "[]" : String.join(",\n", found.stream().map(this::json).toList())
                    .transform(s -> "[" + s + "]"));
        } else if (!found.isEmpty()) {
            table(found, out);
        }
        if (found.isEmpty()) {
            throw new IOException("no sensor: there is no IIO sensor in"
                    + " /sys/bus/iio/devices and no hwmon chip in /sys/class/hwmon; is the driver loaded (Raspberry Pi: dtoverlay)?");
        }
        return OK;
    }

    private List<HostSensors.Found> find() throws InterruptedIOException {
        try {
            return sysfs == null ? HostSensors.list(LIMIT) : HostSensors.list(sysfs, LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private void table(List<HostSensors.Found> found, PrintStream out) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        for (HostSensors.Found f : found) {
            rows.add(List.of(f.kind() + " " + f.name(), orDash(f.temperature()), orDash(f.humidity()), orDash(f.pressure()),
                    "--sensor " + quoted(f.option())));
        }
        int[] widths = new int[HEADER.size()];
        rows.forEach(row -> {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        });
        for (int r = 0; r < rows.size(); r++) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                text.append(String.format("%-" + widths[i] + "s  ", rows.get(r).get(i)));
            }
            out.println(text.toString().stripTrailing());
            if (r > 0) {
                HostSensors.Found f = found.get(r - 1);
                String further = String.join(", ", f.further().entrySet().stream().map(e -> e.getKey() + " " + e.getValue()).toList());
                String use = addedAs(f).map(name -> "added on the dashboard as " + name + ", so it needs no option").orElse("");
                Stream.of(further, f.trouble(), use).filter(line -> !line.isEmpty()).forEach(line -> out.println("  " + line));
            }
        }
    }

    private Optional<String> addedAs(HostSensors.Found device) {
        return added.keySet().stream().filter(device.name()::endsWith).findAny().map(added::get);
    }

    private static String orDash(String value) {
        return value.isEmpty() ? "-" : value;
    }

    /** Quotes the text for a shell. */
    private static String quoted(String text) {
        return text.matches("[A-Za-z0-9_./:@+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private String json(HostSensors.Found f) {
        StringBuilder json = new StringBuilder("{\"kind\":").append(string(f.kind())).append(",\"name\":").append(string(f.name()));
        number(json, "temperature_C", f.temperature());
        number(json, "humidity", f.humidity());
        number(json, "pressure_hPa", f.pressure());
        f.further().forEach((name, value) -> number(json, name, value));
        if (!f.trouble().isEmpty()) {
            json.append(",\"trouble\":").append(string(f.trouble()));
        }
        addedAs(f).ifPresent(name -> json.append(",\"added_as\":").append(string(name)));
        return json.append(",\"sensor\":").append(string(f.option())).append('}').toString();
    }

    private static void number(StringBuilder json, String name, String value) {
        if (!value.isEmpty()) {
            json.append(",\"").append(name).append("\":").append(value);
        }
    }

    private static String string(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.chars().forEach(c -> {
            if (c == '"' || c == '\\') {
                out.append('\\').append((char) c);
            } else if (c < ' ') {
                out.append(String.format("\\u%04x", c));
            } else {
                out.append((char) c);
            }
        });
        return out.append('"').toString();
    }
}
