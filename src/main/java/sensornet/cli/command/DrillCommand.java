package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.client.Answer;
import sensornet.monitor.summary.DrillSchedule;

/** The {@code drill} command, which schedules regular test messages to confirm that each recipient hears their phone. */
public final class DrillCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("drill");
        spec.usageMessage().header("Schedules regular phone tests, and records who answers.", "",
                "  java -jar peer.jar drill set 'monthly Mon 12:00 Europe/Berlin'", "  java -jar peer.jar drill show", "");
        SummaryCommand.add(spec, "set", "Sets the schedule. 'monthly Mon' means the first Monday of the month;"
                + " 'monthly' means the first day.")
                .addPositional(SummaryCommand.words("SCHEDULE", "(daily | weekly Mon | monthly Mon | monthly) HH:MM ZONE"));
        SummaryCommand.add(spec, "show", "Shows the next drill, and which phones have answered.").addOption(Format.option("table", "json"));
        SummaryCommand.add(spec, "off", "Ends the drills.");
        return spec;
    }

    @Override
    public int run(ParseResult all, PrintStream out, PrintStream err) throws UsageException, IOException {
        if (!all.hasSubcommand()) {
            throw new UsageException("drill needs a subcommand: choose from set, show and off; see drill --help");
        }
        ParseResult line = all.subcommand();
        JsonWriter body = new JsonWriter().beginObject();
        return switch (line.commandSpec().name()) {
            case "set" -> AlarmCommand.change(line, "/drill/set", body.member("schedule", schedule(line)), out);
            case "off" -> AlarmCommand.change(line, "/drill/off", body, out);
            default -> GroupQuestion.show(line, "/drill", AlarmCommand.TIMEOUT_MS, json -> status(new Answer(json)), out);
        };
    }

    /** Parses the schedule locally, so that an invalid one is rejected before a peer is contacted. */
    private static String schedule(ParseResult line) throws UsageException {
        try {
            return DrillSchedule.parse(String.join(" ", line.matchedPositionalValue(0, List.<String>of()))).text();
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private static String status(Answer answer) {
        List<Answer> phones = answer.require("phones").each("phones", phone -> phone);
        Table table = new Table("channel", "phone");
        phones.forEach(phone -> table.row(phone.text("name"), phone.text("text")));
        String plan = answer.text("schedule").isEmpty() ? "No drill is scheduled: see drill set --help."
                : "Schedule: " + answer.text("schedule") + ". The next drill is at " + answer.text("next") + ". " + answer.text("waits");
        String hint = phones.stream().allMatch(phone -> phone.is("confirmed")) ? ""
                : "To confirm a phone, ring it with peer person test NAME or peer alarm test, and tap 'I hear it'.\n";
        return Table.printable(plan.strip()) + "\n"
                + (phones.isEmpty() ? "No channel has reply buttons, so no phone can answer a drill.\n" : table + hint);
    }
}
