package sensornet.bridge.kafka;

import static sensornet.bridge.common.BridgeOptions.option;

import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import sensornet.bridge.common.BridgeMetrics;
import sensornet.bridge.common.BridgeOptions;
import sensornet.bridge.common.GroupReader;
import sensornet.bridge.common.ProgressLine;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.client.ReadingProgress;

/** {@code bridge kafka}: sends every reading to a Kafka topic. See {@link KafkaBridge}. */
public final class KafkaCommand implements Subcommand {
    private static final String DEFAULT_TOPIC = "sensornet";
    private static final int PORT = 9092;

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("kafka");
        spec.addOption(option("--brokers", "HOST[:PORT],...", "One or more brokers of the cluster. Default port: " + PORT + "."));
        spec.addOption(option("--topic", "NAME", "The topic for the readings, which must exist. Default: " + DEFAULT_TOPIC + "."));
        spec.addOption(option("--kafka-config", "FILE", "Additional Kafka client settings, such as TLS and login. Use the same file as"
                + " for Kafka's own commands."));
        BridgeOptions.addTo(spec);
        spec.usageMessage().header("Sends every reading to a Kafka topic, exactly once.", "",
                        "  java -jar peer-bridges.jar bridge kafka --brokers localhost --topic readings",
                        "      sends all recorded readings, then each new one", "")
                .footer("", "The key is the sensor's id, the value is JSON, and the headers origin and n identify the reading. Progress is",
                        "kept in the topic NAME-progress. Several groups can use one topic if their names differ. If a group has",
                        "several bridges, one sends and the others stand by.",
                        BridgeOptions.EXIT_CODES);
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        String topic = line.matchedOptionValue("--topic", DEFAULT_TOPIC);
        if (!topic.matches("[A-Za-z0-9._-]{1,240}") || topic.matches("\\.{1,2}")) {
            throw new UsageException("--topic " + topic + " must be 1 to 240 characters of A-Z a-z 0-9 . _ -");
        }
        boolean once = line.hasMatchedOption("--once");
        ProgressLine shown = new ProgressLine(err);
        GroupReader reader = new GroupReader(line, !once, shown);
        try (BridgeMetrics metrics = new BridgeMetrics(line, shown)) {
            if (line.hasMatchedOption("--dry-run")) {
                ReadingProgress progress = new ReadingProgress();
                KafkaOutput output = new KafkaOutput(new PrintedRecords(out), topic, PeerOptions.group(line), progress, shown);
                reader.read(progress, false, output);
                output.close();
            } else {
                new KafkaBridge(new KafkaTarget(brokers(line), topic, PeerOptions.group(line), settings(line)), reader, once, shown).run();
            }
        }
        shown.clear();
        return shown.exitCode();
    }

    private static List<String> brokers(ParseResult line) throws UsageException {
        String text = line.matchedOptionValue("--brokers", null);
        if (text == null) {
            throw new UsageException("--brokers HOST[:PORT],... is missing");
        }
        List<String> brokers = Arrays.stream(text.split(",", -1)).map(String::strip)
                .map(each -> each.matches("[^:]+|\\[.*]") ? each + ":" + PORT : each).toList();
        for (String each : brokers) {
            if (!each.matches("([A-Za-z0-9._-]+|\\[[0-9a-fA-F:.%]+]):\\d{1,5}") || Integer.parseInt(each.replaceAll(".*:", "")) > 65_535) {
                throw new UsageException("--brokers " + text + " must be HOST or HOST:PORT, or a comma-separated list of them");
            }
        }
        return brokers;
    }

    private static Map<String, String> settings(ParseResult line) throws UsageException, IOException {
        Path file = BridgeOptions.path(line, "--kafka-config");
        Properties properties = new Properties();
        if (file != null) {
            try (Reader in = Files.newBufferedReader(file)) {
                properties.load(in);
            } catch (IOException | IllegalArgumentException e) {
                throw new IOException("--kafka-config " + file + " cannot be read (" + e + ")", e);
            }
        }
        Map<String, String> settings = new TreeMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (KafkaTarget.FIXED.contains(name)) {
                throw new UsageException("--kafka-config " + file + " must not set " + name + ", because the bridge sets it: remove that line");
            }
            settings.put(name, properties.getProperty(name));
        }
        return settings;
    }
}
