package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.base.text.MomentText;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.RelativeTime;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;

/** The {@code note} command, which annotates a moment or period in a sensor's history. */
public final class NoteCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = DashArguments.allowedIn(CommandSpec.create().name("note"));
        spec.addPositional(AlarmCommand.parameter(0, "SENSOR", "A sensor's id or name, or a pattern with *, in quotes."));
        spec.addPositional(NameCommand.optional("TEXT", "What happened."));
        spec.addOption(OptionSpec.builder("--from").type(String.class).paramLabel("T")
                .description("When it happened, such as '2026-03-01 09:30' in this host's time zone, 2026-03-01T08:30Z, or 2h (ago)."
                        + " Default: now.").build());
        spec.addOption(OptionSpec.builder("--to").type(String.class).paramLabel("T")
                .description("The end of the period. Default: now with --exclude; otherwise the note marks a single moment.").build());
        spec.addOption(OptionSpec.builder("--exclude").description("Exclude the period from charts and averages, and mark it as excluded.")
                .build());
        spec.addOption(OptionSpec.builder("--undo").description("Remove the note that matches the given text or --from time.").build());
        PeerOptions.addTo(spec);
        spec.usageMessage().header("Adds a note to a sensor's charts and reports.", "",
                "  java -jar peer.jar note 'Freezer 1' 'door open for defrost'",
                "  java -jar peer.jar note probe 'lay on the bench' --from '2026-03-01 09:30' --to '2026-03-01 11:00' --exclude", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return AlarmCommand.change(line, "/note", new JsonWriter().beginObject().member("sensor", NameCommand.text(line, 0))
                .member("text", NameCommand.text(line, 1)).member("from", time(line, "--from")).member("to", time(line, "--to"))
                .member("answer_zone", ZoneId.systemDefault().getId())
                .member("exclude", line.hasMatchedOption("--exclude")).member("undo", line.hasMatchedOption("--undo")), out);
    }

    /** Returns the option's time in ISO 8601, or null if the option is not given. */
    private static String time(ParseResult line, String option) throws UsageException {
        String text = RelativeTime.resolve(line.matchedOptionValue(option, null), Instant.now());
        try {
            return text == null ? null : MomentText.parse(option, text, ZoneId.systemDefault(), Instant.now()).toString();
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }
}
