package sensornet.cli.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sensornet.PeerConfig;
import sensornet.base.Threads;
import sensornet.cli.ChangeTarget;
import sensornet.cli.Opt;
import sensornet.cli.Subcommand;
import sensornet.cli.UsageException;
import sensornet.client.Answer;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.json.JsonWriter;

/** How setup asks, commands and waits for the peer that runs with the options that it has written. */
record ServicePeer(HostOptions options, PeerConfig config, SetupStart.OtherCommands commands, PrintStream err) {
    private static final long LOOK_MS = 500;
    private static final Duration BETWEEN_NEWS = Duration.ofSeconds(10);
    /** Setup gives up then, even on a fetch that goes on. */
    private static final Duration LONGEST_FETCH = Duration.ofHours(12);

    @FunctionalInterface
    interface Awaited {
        boolean hasHappened() throws IOException;
    }

    PeerClient client() throws IOException {
        return RunningPeer.in(options.peerDir(), config.isNamedByCertificate() ? config.tls() : null)
                .orElseThrow(() -> new IOException("the peer in " + options.peerDir() + " has stopped: see sudo peer doctor"));
    }

    /** Returns whether it succeeded; if not, it has said why. */
    boolean run(List<String> command, PrintStream to) {
        try {
            List<String> args = new ArrayList<>();
            command.stream().skip(1).forEach(word -> args.add(word.startsWith("@") ? "@" + word : word)); // not a file of arguments
            args.addAll(List.of("--peer=" + client().pages().get(0), "--data-dir=" + options.peerDir()));
            Stream.of(Opt.KEY_FILE, Opt.TLS_KEYSTORE, Opt.TLS_PASSWORD_FILE).filter(options::has)
                    .forEach(opt -> args.add(opt.flag + "=" + options.get(opt, "")));
            return commands.run(command.get(0), args, to, err) == Subcommand.OK;
        } catch (UsageException | IOException e) {
            err.println("peer: " + e.getMessage());
            return false;
        }
    }

    /** As {@code alarm test}, which would wake all the other people too. */
    boolean ringOnly(List<String> channels, Prompter prompter) throws IOException {
        List<String> names = channels.stream().flatMap(channel -> HostChannels.ids(channel).stream()).toList();
        String page = client().pages().get(0);
        try {
            String said = new ChangeTarget(client().http(), page, ChangeAccess.read(options.peerDir()).token(), "setup@" + options.peerId())
                    .post("/alarms/test", new JsonWriter().beginObject().member("to", String.join(",", names)).endObject().toString());
            List<Answer> receipts = Answer.read(new HttpText.Said(page, said, null), answer -> answer.each("receipts", each -> each));
            receipts.forEach(each -> prompter.say(("Test of " + each.text("channel") + " from " + each.text("host") + ": "
                    + each.text("status") + " " + each.text("problem")).strip()));
            return !receipts.isEmpty() && receipts.stream().allMatch(each -> each.text("status").equals("sent"));
        } catch (UsageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Waits for a view of so many hosts. While the peer fetches a long record, it says how far that is, and the limit begins anew. */
    boolean awaitHosts(int least, Duration limit, Prompter prompter) {
        Awaited isThere = () -> client().status().view().ids().size() >= least;
        Awaited isFetching = () -> {
            String fetching = client().status().peer().fetching();
            if (!fetching.isEmpty()) {
                prompter.say("This host is fetching the group's readings " + fetching + ".");
            }
            return !fetching.isEmpty();
        };
        long giveUpAt = System.nanoTime() + LONGEST_FETCH.toNanos();
        while (System.nanoTime() - giveUpAt < 0 && await(limit, () -> isThere.hasHappened() || isFetching.hasHappened())) {
            if (await(BETWEEN_NEWS, isThere)) {
                return true;
            }
        }
        return false;
    }

    /** Looks at least once. */
    static boolean await(Duration limit, Awaited awaited) {
        long began = System.nanoTime();
        do {
            try {
                if (awaited.hasHappened()) {
                    return true;
                }
            } catch (IOException e) {
                // It is still starting. The caller says so if that does not end.
            }
        } while (System.nanoTime() - began < limit.toNanos() && Threads.sleep(LOOK_MS));
        return false;
    }
}
