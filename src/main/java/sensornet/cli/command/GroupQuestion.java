package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.ParseResult;
import sensornet.cli.common.AnyPeer;
import sensornet.cli.common.ChangeOptions;
import sensornet.cli.common.ChangeTarget;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.client.Answer;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;

/** Helpers for commands that send a single request to a peer, and print or parse its response. */
final class GroupQuestion {
    private GroupQuestion() {
    }

    /** Prints the response to a GET request: formatted by {@code table}, or as raw JSON with {@code --format json}. */
    static int show(ParseResult line, String path, int timeoutMs, Function<Map<?, ?>, String> table, PrintStream out)
            throws UsageException, IOException {
        boolean json = Format.of(line, "table", "json").equals("json");
        try {
            HttpText.Said response = AnyPeer.read(line, timeoutMs, peers -> peers.get(path));
            String text = Answer.read(response, answer -> table.apply(answer.members()));
            out.print(json ? response.text().strip() + "\n" : text);
            return Subcommand.OK;
        } catch (PeerClient.Refused e) {
            throw new UsageException(e.getMessage());
        }
    }

    static <T> T post(ParseResult line, String path, String json, Function<Answer, T> reader) throws UsageException, IOException {
        return post(ChangeOptions.target(line), path, json, reader);
    }

    static <T> T post(ChangeTarget target, String path, String json, Function<Answer, T> reader) throws UsageException, IOException {
        return Answer.read(new HttpText.Said(target.page(), target.post(path, json), null), reader);
    }
}
