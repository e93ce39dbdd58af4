package sensornet.bridge;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import sensornet.bridge.kafka.KafkaCommand;
import sensornet.bridge.mqtt.MqttCommand;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;

/** {@code bridge}: hands on the readings of a group to another system. */
public final class BridgeCommand implements Subcommand {
    /** One command for each system. */
    private static final List<Subcommand> SYSTEMS = List.of(new MqttCommand(), new KafkaCommand());

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("bridge");
        SYSTEMS.stream().map(Subcommand::spec).forEach(system -> spec.addSubcommand(system.name(), system));
        spec.usageMessage().header("Forwards the readings to another system.", "",
                "  java -jar peer-bridges.jar bridge mqtt --broker localhost", "      sends all recorded readings, then each new one", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return system(line.subcommand()).run(line.subcommand(), out, err);
    }

    @Override
    public void check(ParseResult line) throws UsageException, IOException {
        system(line.subcommand()).check(line.subcommand());
    }

    private static Subcommand system(ParseResult chosen) throws UsageException {
        for (Subcommand system : SYSTEMS) {
            if (chosen != null && system.spec().name().equals(chosen.commandSpec().name())) {
                return system;
            }
        }
        throw new UsageException("bridge needs the name of the target system: "
                + String.join(", ", SYSTEMS.stream().map(system -> system.spec().name()).toList()));
    }
}
