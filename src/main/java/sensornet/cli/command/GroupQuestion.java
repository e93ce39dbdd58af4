package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.ParseResult;
import sensornet.cli.ChangeOptions;
import sensornet.cli.ChangeTarget;
import sensornet.cli.PeerCommand;
import sensornet.cli.PeerOptions;
import sensornet.cli.UsageException;
import sensornet.client.Answer;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;

/** A command that asks the group one thing, and prints the answer. */
final class GroupQuestion {
    private GroupQuestion() {
    }

    /** @param table makes the text for people, which is printed unless the line has {@code --format json} */
    static int show(ParseResult line, String path, int limitMs, Function<Map<?, ?>, String> table, PrintStream out)
            throws UsageException, IOException {
        boolean json = Format.of(line, "table", "json").equals("json");
        try {
            HttpText.Said said = new PeerClient(PeerOptions.client(line), PeerOptions.find(line), limitMs).get(path);
            String text = Answer.read(said, answer -> table.apply(answer.members()));
            out.print(json ? said.text().strip() + "\n" : text);
            return PeerCommand.OK;
        } catch (PeerClient.Refused e) {
            throw new UsageException(e.getMessage());
        }
    }

    /** Makes a change, and returns what {@code reader} makes of the answer. */
    static <T> T post(ParseResult line, String path, String json, Function<Answer, T> reader) throws UsageException, IOException {
        ChangeTarget target = ChangeOptions.target(line);
        return Answer.read(new HttpText.Said(target.page(), target.post(path, json), null), reader);
    }
}
