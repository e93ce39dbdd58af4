package sensornet.cli.command;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.host.Terminal;
import sensornet.cli.common.AnyPeer;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.client.HttpText;
import sensornet.http.LogbookHandler;

/** {@code logbook}: prints every change and alarm event that a peer holds. */
public final class LogbookCommand implements Subcommand {
    /** The response timeout. With a filter, the peer may read its whole logbook before it sends anything. */
    private static final int TIMEOUT_MS = 120_000;
    /** The maximum line length in bytes. It fits the longest event, even with every character escaped. */
    private static final int MAX_LINE = 128 * 1_024;

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("logbook");
        PeerOptions.addTo(spec);
        spec.addOption(OptionSpec.builder("--kind").type(List.class).auxiliaryTypes(String.class).paramLabel("KIND")
                .description("Only events of this kind, as shown in the third column. Repeatable.").build());
        spec.addOption(OptionSpec.builder("--last").type(Integer.class).paramLabel("N")
                .description("Only the last N events, at most " + LogbookHandler.MAX_LAST + ".").build());
        spec.addOption(Format.option("text", "json"));
        spec.usageMessage().header("Prints every change and alarm event: when, who, and what.", "",
                        "  java -jar peer.jar logbook --last 20", "")
                .footer("", "Events are listed in the order in which the queried peer received them. Times are from the originating host.",
                        "Text output omits internal events and repeated channel failures, but they count towards --last.",
                        "With --kind or --format json nothing is left out.",
                        "Exit codes: 0 done, 1 no peer answers or the answer is incomplete, 2 bad usage.");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        boolean json = Format.of(line, "text", "json").equals("json");
        String path = path(line);
        try (HttpText.Stream answer = AnyPeer.read(line, TIMEOUT_MS, peers -> open(peers.http(), peers.addresses(), path))) {
            long events = print(new BufferedInputStream(answer.body()), json, ZoneId.systemDefault(),
                    line.hasMatchedOption("--kind") ? (event, fields) -> true : new BookkeepingFilter(), out);
            if (events == 0 && !json) {
                err.println(whyNothingIsShown(line));
            }
        }
        return OK;
    }

    private static String whyNothingIsShown(ParseResult line) {
        if (line.hasMatchedOption("--kind")) {
            return "The logbook has no event of that kind.";
        }
        if (line.hasMatchedOption("--last")) {
            return "The latest events are all hidden (internal events or repeated failures): give a larger --last.";
        }
        return "The logbook is empty.";
    }

    private static String path(ParseResult line) throws UsageException {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (String kind : line.matchedOptionValue("--kind", List.<String>of())) {
            query.add("kind=" + URLEncoder.encode(kind, StandardCharsets.UTF_8));
        }
        if (line.hasMatchedOption("--last")) {
            int last = line.matchedOptionValue("--last", 0);
            if (last < 1 || last > LogbookHandler.MAX_LAST) {
                throw new UsageException("--last " + last + " must be a whole number from 1 to " + LogbookHandler.MAX_LAST);
            }
            query.add("last=" + last);
        }
        return LogbookHandler.PATH + query;
    }

    /** Returns the response of the first peer that serves its logbook. */
    private static HttpText.Stream open(HttpText client, List<String> peers, String path) throws IOException {
        IOException failure = null;
        for (String peer : peers) {
            try {
                return client.open(peer, path, TIMEOUT_MS);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw new IOException("no peer returned its logbook" + (failure == null ? "" : ": " + failure.getMessage()), failure);
    }

    /** Prints a UTF-8 response from {@code /logbook}, and returns the number of events shown. JSON output is not filtered. */
    static long print(InputStream answer, boolean json, ZoneId zone, LogbookText.Filter filter, PrintStream out) throws IOException {
        long events = 0;
        String line;
        do {
            line = nextLine(answer);
            boolean isEvent = !line.equals("[") && !line.equals("]");
            Optional<String> shown = Optional.empty();
            if (json) {
                shown = Optional.of(LogbookText.escaped(line));
            } else if (isEvent) {
                shown = LogbookText.of(line.replaceFirst(",$", ""), zone, filter);
            }
            if (shown.isPresent()) {
                events += isEvent ? 1 : 0;
                out.writeBytes((shown.get() + "\n").getBytes(Terminal.charset()));
            }
        } while (!line.equals("]") && !out.checkError()); // Stop early if the reader has closed the pipe.
        return events;
    }

    private static String nextLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0 || line.size() == MAX_LINE) {
                throw new IOException("the peer's logbook is incomplete: see its log, and try again");
            }
            line.write(b);
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
