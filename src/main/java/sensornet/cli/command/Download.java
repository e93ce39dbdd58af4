package sensornet.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.Threads;
import sensornet.base.host.Terminal;
import sensornet.cli.common.AnyPeer;
import sensornet.cli.common.PathText;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.RelativeTime;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.monitor.export.RequestOptions;
import sensornet.sensor.source.Texts;

/** Sends the options of {@code export} or {@code report} to a peer as a query, and writes the response to a file or stdout. */
final class Download {
    /** The response timeout. A peer may have to read or index years of rows before it sends the first byte. */
    private static final int RESPONSE_TIMEOUT_MS = 15 * 60_000;
    /** The timeout of the health check before the download, which keeps a hung peer from using up {@link #RESPONSE_TIMEOUT_MS}. */
    private static final int HEALTH_TIMEOUT_MS = 10_000;
    private static final int ROUNDS_WHILE_BUSY = 6;
    private static final long PAUSE_MS = 2_000;
    private static final int BUFFER = 64 * 1_024;
    private static final String UNSUPPORTED_FORMATS = "(?is).*\\.(?:pdf|xlsx?|ods|docx?|json|gz|zip)";

    private final ParseResult line;
    private final Map<String, List<String>> values = new LinkedHashMap<>();
    /** The output file, or null for stdout. */
    private final Path output;

    /**
     * @param names the options to forward to the peer
     * @param formats the supported formats; without {@code --format}, the output file's extension selects one
     */
    Download(ParseResult line, List<String> names, List<String> formats) throws UsageException {
        this.line = line;
        for (String name : names) {
            if (line.hasMatchedOption("--" + name)) {
                values.put(name, line.matchedOption("--" + name).originalStringValues());
            }
        }
        values.replaceAll((name, given) -> given.isEmpty() ? List.of("") : given);
        Instant now = Instant.now();
        for (String end : List.of("from", "to")) {
            values.computeIfPresent(end, (name, given) -> given.stream().map(time -> RelativeTime.resolve(time, now)).toList());
        }
        values.putIfAbsent(RequestOptions.ZONE, List.of("local"));
        values.computeIfPresent(RequestOptions.ZONE, // Resolve "local" here, since the peer may be in another time zone.
                (name, zone) -> zone.equals(List.of("local")) ? List.of(ZoneId.systemDefault().getId()) : zone);
        String file = line.matchedOptionValue("--output", "-");
        output = file.equals("-") ? null : PathText.of("--output " + file, file);
        formats.stream().filter(format -> file.toLowerCase(Locale.ROOT).endsWith("." + format))
                .forEach(format -> values.putIfAbsent("format", List.of(format)));
        if (!values.containsKey("format") && file.matches(UNSUPPORTED_FORMATS)) {
            throw new UsageException("--output " + Texts.shown(file) + " has the extension of an unsupported format: use ."
                    + String.join(" or .", formats) + (formats.contains("html") ? ". For a PDF, print the HTML file from a browser" : ""));
        }
    }

    /** Adds the options that choose sensors and quantities. */
    static void addSelection(CommandSpec spec) {
        spec.addOption(OptionSpec.builder("--sensor").type(List.class).auxiliaryTypes(String.class).paramLabel("ID")
                .description("A sensor's id or name, or a pattern with *. Repeatable. Default: all that are not hidden.").build());
        spec.addOption(OptionSpec.builder("--quantity").type(List.class).auxiliaryTypes(String.class).paramLabel("NAME")
                .description("A column such as temperature_c. Repeatable. Default: all that were measured.").build());
        addFlag(spec, "--hidden", "Include hidden sensors.");
    }

    /** Adds the output options (time zone, format and file) and the options that select a peer. */
    static void addOutput(CommandSpec spec, List<String> formats) {
        addText(spec, "--time-zone", "ZONE", "A time zone such as Europe/Berlin or UTC. Default: this machine's time zone.");
        addText(spec, "--format", String.join("|", formats),
                "The output format. Default: the extension of --output, or else " + formats.get(0) + ".");
        addText(spec, "--output", "FILE",
                "The output file. It is created or replaced only once the result is complete. Default: standard output.");
        PeerOptions.addTo(spec);
    }

    static void addText(CommandSpec spec, String name, String label, String description) {
        spec.addOption(OptionSpec.builder(name).type(String.class).paramLabel(label).description(description).build());
    }

    static void addFlag(CommandSpec spec, String name, String description) {
        spec.addOption(OptionSpec.builder(name).type(boolean.class).description(description).build());
    }

    RequestOptions options() {
        return new RequestOptions(values);
    }

    boolean isToFile() {
        return output != null;
    }

    /** Requests the route and writes the response to the output. Returns up to its first {@link #BUFFER} bytes as text. */
    String run(String route, PrintStream out) throws UsageException, IOException {
        StringJoiner path = new StringJoiner("&", route + "?", "");
        values.forEach((name, given) -> given.forEach(value -> path.add(name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8))));
        try (OutputFile file = output == null ? null : new OutputFile(output); HttpText.Stream answer = open(path.toString())) {
            byte[] buffer = new byte[BUFFER];
            int n = read(answer.body(), buffer);
            String beginning = new String(buffer, 0, n, StandardCharsets.UTF_8);
            for (; n > 0; n = read(answer.body(), buffer)) {
                if (file != null) {
                    file.write(buffer, n);
                } else {
                    out.writeBytes(Terminal.recoded(Arrays.copyOf(buffer, n), answer.body()));
                    if (out.checkError()) {
                        throw new IOException("cannot write to standard output, so the result is incomplete");
                    }
                }
            }
            if (file != null) {
                file.commit();
                if (file.isFile()) {
                    out.println("Wrote " + Table.printable(output.toString()) + '.');
                }
            }
            return beginning;
        }
    }

    private int read(InputStream body, byte[] buffer) throws IOException {
        try {
            return body.readNBytes(buffer, 0, buffer.length);
        } catch (IOException e) {
            throw new IOException("the peer's response was interrupted (" + e.getMessage() + "), so "
                    + (output == null ? "the result is incomplete" : output + " was not written") + ": see its log, and try again", e);
        }
    }

    private HttpText.Stream open(String path) throws UsageException, IOException {
        Optional<PeerClient> local = AnyPeer.local(line, RESPONSE_TIMEOUT_MS);
        try {
            if (local.isPresent()) {
                return open(local.get(), path, 1);
            }
        } catch (IOException e) {
            // Another peer may be free, so do not wait for a busy local peer.
        }
        return open(AnyPeer.search(line, RESPONSE_TIMEOUT_MS), path, ROUNDS_WHILE_BUSY);
    }

    /** Returns the response of the first peer that serves the request. Busy peers are retried in each round. */
    private static HttpText.Stream open(PeerClient found, String path, int rounds) throws UsageException, IOException {
        HttpText client = found.http();
        List<String> peers = found.addresses();
        IOException failure = new IOException("no peer was asked");
        for (int round = 0; !peers.isEmpty() && round < rounds && (round == 0 || Threads.sleep(PAUSE_MS)); round++) {
            List<String> busy = new ArrayList<>();
            for (String peer : peers) {
                try {
                    client.get(peer, "/healthz", HEALTH_TIMEOUT_MS, BUFFER);
                    return client.open(peer, path, RESPONSE_TIMEOUT_MS);
                } catch (HttpText.StatusException e) {
                    failure = explained(e);
                    if (e.status() == 503) {
                        busy.add(peer);
                    }
                } catch (IOException e) {
                    failure = e;
                }
            }
            peers = busy;
        }
        throw failure;
    }

    /** @throws UsageException if the request itself is invalid, so that every peer would reject it */
    private static IOException explained(HttpText.StatusException e) throws UsageException {
        return switch (e.status()) {
            case 400 -> throw new UsageException(e.reason());
            case 414 -> throw new UsageException("the list of sensors is too long: use a pattern such as --sensor 'freezer*'");
            default -> e;
        };
    }
}
