package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.PathText;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.cli.setup.QrPicture;
import sensornet.client.Answer;
import sensornet.monitor.notify.PersonText;
import sensornet.monitor.notify.channel.NtfyTopic;

/** The {@code person} command, which manages the people who get alarms on their phones. */
public final class PersonCommand implements Subcommand {
    private static final String AFTER = "--after";
    private static final String BASE = "--base";
    private static final String NEW_CODE = "--new-code";

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("person");
        spec.usageMessage().header("Adds and removes colleagues who get alarms, for all hosts at once.", "",
                "  java -jar peer.jar person add Anna --after 30m", "  java -jar peer.jar person set Anna --after 0s", "");
        named(spec, "add", "Adds a person, prints their topic for the ntfy app, and sends a test to it.")
                .addOption(after(" Default: 30m.")).addOption(base());
        named(spec, "set", "Changes a person's delay, or gives them a new topic.").addOption(after("")).addOption(base())
                .addOption(OptionSpec.builder(NEW_CODE)
                        .description("Replace the person's topic. Their phone must subscribe again, and their named link is revoked.")
                        .build());
        named(spec, "remove",
                "Removes a person. They get no more messages, their buttons stop working, and their named link is revoked.");
        SummaryCommand.add(spec, "list", "Shows the people, when each is notified, and whether their phone has answered.")
                .addOption(Format.option("table", "json"));
        named(spec, "show", "Prints a person's topic and its QR code again.");
        named(spec, "test", "Sends a test to this person's phone only.");
        return spec;
    }

    private static CommandSpec named(CommandSpec parent, String word, String purpose) {
        return SummaryCommand.add(parent, word, purpose)
                .addPositional(AlarmCommand.parameter(0, "NAME", "Up to 32 letters; in quotes if it contains a space."));
    }

    private static OptionSpec after(String byDefault) {
        return OptionSpec.builder(AFTER).type(String.class).paramLabel("DURATION")
                .description("Notify the person only if an alarm is still unacknowledged after this delay; 0s notifies them at once."
                        + byDefault).build();
    }

    private static OptionSpec base() {
        return OptionSpec.builder(BASE).type(String.class).paramLabel("CHANNEL")
                .description("Your own ntfy channel, from which new topics are derived."
                        + " Needed only the first time, and only if there are several such channels.").build();
    }

    @Override
    public int run(ParseResult all, PrintStream out, PrintStream err) throws UsageException, IOException {
        if (!all.hasSubcommand()) {
            throw new UsageException("person needs a subcommand: choose from add, set, remove, list, show and test; see person --help");
        }
        ParseResult line = all.subcommand();
        for (String arg : line.originalArgs()) {
            PathText.checkLetters("'" + Table.printable(arg) + "'", arg);
        }
        String word = line.commandSpec().name();
        if (word.equals("list")) {
            return GroupQuestion.show(line, "/people", AlarmCommand.TIMEOUT_MS, json -> list(new Answer(json)), out);
        }
        if (word.equals("set") && !line.hasMatchedOption(NEW_CODE) && (line.hasMatchedOption(BASE) || !line.hasMatchedOption(AFTER))) {
            throw new UsageException("person set needs --after DURATION or --new-code; --base works only with --new-code");
        }
        Answer answer = post(line, word, out);
        if (word.equals("test") && !answer.is("sent")) {
            throw new IOException("the test has failed: see peer doctor");
        }
        if (word.equals("add") || line.hasMatchedOption(NEW_CODE)) {
            post(line, "test", out); // The person is already saved, so a refusal by the ntfy server is only a warning.
            out.println("Once the phone has subscribed, test it with: peer person test " + Table.printable(answer.text("name")));
            out.println("Tap 'I hear it' in that message to confirm the phone.");
        }
        if (word.equals("add")) {
            out.println("To open the dashboard on that phone, scan the read-only QR code from: peer link");
        }
        return OK;
    }

    /** Posts the subcommand's request, then prints and returns the response. */
    private static Answer post(ParseResult line, String subcommand, PrintStream out) throws UsageException, IOException {
        Answer answer = GroupQuestion.post(line, "/people/" + subcommand, body(line), reply -> reply.require("text"));
        answer.text("text").lines().map(Table::printable).forEach(out::println);
        if (!answer.text("topic").isEmpty()) {
            QrPicture.printTopic(new NtfyTopic(URI.create(answer.text("server") + "/" + answer.text("topic"))), out);
        }
        return answer;
    }

    /** Builds the JSON request. Rejects an invalid name or delay before a peer is contacted. */
    private static String body(ParseResult line) throws UsageException {
        try {
            JsonWriter body = new JsonWriter().beginObject().member("name", PersonText.name(line.matchedPositionalValue(0, "")));
            if (line.hasMatchedOption(AFTER)) {
                String after = line.matchedOptionValue(AFTER, "");
                PersonText.delay(after);
                body.member("after", after);
            }
            body.member("base", line.matchedOptionValue(BASE, "")).member("new_code", line.hasMatchedOption(NEW_CODE));
            return body.endObject().toString();
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private static String list(Answer answer) {
        List<Answer> people = answer.require("people").each("people", person -> person);
        Table table = new Table("person", "is told", "phone", "problem");
        people.forEach(person -> table.row(person.text("name"), person.text("told"), person.text("phone"), person.text("problem")));
        return people.isEmpty() ? "No person has been added: see person add --help.\n" : table.toString();
    }
}
