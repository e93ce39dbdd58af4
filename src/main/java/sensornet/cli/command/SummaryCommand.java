package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.PathText;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.monitor.summary.SummaryList;
import sensornet.monitor.summary.SummarySchedule;

/** The {@code summary} command, which schedules regular summary messages and records a person's daily check. */
public final class SummaryCommand implements Subcommand {
    /** The response timeout. It is long because the peer reads a day of history to write a summary. */
    private static final int TIMEOUT_MS = 300_000;

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("summary");
        spec.usageMessage().header("Sends a daily, weekly or monthly summary, and records the daily check.", "",
                "  java -jar peer.jar summary add 'daily 08:00 Europe/Berlin'", "  java -jar peer.jar summary check --by Anna", "");
        add(spec, "add", "Adds a schedule. A monthly summary is sent on the 1st; by email, it includes the report.").addPositional(
                words("SCHEDULE", "(daily | weekly Mon | monthly) HH:MM ZONE [to CHANNEL[,CHANNEL]]"));
        add(spec, "list", "Shows the schedules, and the last check.").addOption(Format.option("table", "json"));
        add(spec, "remove", "Removes a schedule.").addPositional(words("N", "The schedule, or its number in the list."));
        add(spec, "show", "Prints the summary of the last 24 hours.").addOption(Format.option("table", "json"));
        add(spec, "check", "Records that somebody has looked at the sensors; the report shows it for each day.").addOption(
                OptionSpec.builder("--by").type(String.class).paramLabel("NAME")
                        .description("Who did the check. Default: your user name.").build());
        return spec;
    }

    /** Adds and returns a subcommand that has the options for connecting to a peer. */
    static CommandSpec add(CommandSpec parent, String name, String purpose) {
        CommandSpec spec = CommandSpec.create().name(name);
        spec.usageMessage().header(purpose);
        PeerOptions.addTo(spec);
        parent.addSubcommand(name, spec);
        return spec;
    }

    /** Creates a positional parameter that may span several arguments, since people forget to quote it. */
    static PositionalParamSpec words(String label, String description) {
        return PositionalParamSpec.builder().index("0..*").arity("1..*").required(true).type(List.class).auxiliaryTypes(String.class)
                .paramLabel(label).hideParamSyntax(true).description(description).build();
    }

    @Override
    public int run(ParseResult all, PrintStream out, PrintStream err) throws UsageException, IOException {
        if (!all.hasSubcommand()) {
            throw new UsageException("summary needs a subcommand: choose from add, list, remove, show and check; see summary --help");
        }
        ParseResult line = all.subcommand();
        for (String word : line.originalArgs()) {
            PathText.checkLetters("'" + Table.printable(word) + "'", word);
        }
        String words = String.join(" ", line.matchedPositionalValue(0, List.<String>of()));
        JsonWriter body = new JsonWriter().beginObject();
        return switch (line.commandSpec().name()) {
            case "add" -> AlarmCommand.change(line, "/summary/add", body.member("schedule", schedule(words)), out);
            case "remove" -> AlarmCommand.change(line, "/summary/remove", body.member("schedule", words), out);
            case "check" -> AlarmCommand.change(line, "/summary/check", body.member("by", line.matchedOptionValue("--by", "")), out);
            case "list" -> show(line, "/summary", json -> list(SummaryList.read(json)), out);
            default -> show(line, "/summary/text", json -> (String) json.get("text"), out);
        };
    }

    /** Parses the schedule locally, so that an invalid one is rejected before a peer is contacted. */
    private static String schedule(String typed) throws UsageException {
        try {
            return SummarySchedule.parse(typed).text();
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private static int show(ParseResult line, String path, Function<Map<?, ?>, String> text, PrintStream out)
            throws UsageException, IOException {
        return GroupQuestion.show(line, path, TIMEOUT_MS,
                answer -> text.apply(answer).lines().map(each -> Table.printable(each) + "\n").collect(Collectors.joining()), out);
    }

    private static String list(SummaryList list) {
        Table table = new Table("N", "summary", "next", "added by");
        list.schedules().forEach(each -> table.row(each.number(), each.schedule(), each.next(), each.by()));
        return (list.schedules().isEmpty() ? "No summary is scheduled: see summary add --help.\n" : table.toString())
                + list.checked().map(check -> "Last checked by " + check.by() + " at " + OffsetDateTime
                        .ofInstant(Instant.ofEpochMilli(check.at()), ZoneId.systemDefault()).truncatedTo(ChronoUnit.MINUTES)).orElse("");
    }
}
