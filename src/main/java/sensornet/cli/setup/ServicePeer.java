package sensornet.cli.setup;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sensornet.PeerConfig;
import sensornet.base.Threads;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.ChangeTarget;
import sensornet.cli.common.Opt;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.client.Answer;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;

/** Lets setup query, send commands to and wait for the peer that runs with the newly written options. */
record ServicePeer(HostOptions options, PeerConfig config, SetupStart.OtherCommands commands, PrintStream err) {
    private static final long POLL_MS = 500;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
    /** The longest time that setup waits for the peer to fetch the history, even if the fetch is still making progress. */
    private static final Duration MAX_FETCH_TIME = Duration.ofHours(12);

    @FunctionalInterface
    interface Awaited {
        boolean hasHappened() throws IOException;
    }

    PeerClient client() throws IOException {
        return RunningPeer.in(options.peerDir(), config.isNamedByCertificate() ? config.tls() : null)
                .orElseThrow(() -> new IOException("the peer in " + options.peerDir() + " has stopped: see sudo peer doctor"));
    }

    /** Runs a {@code peer} subcommand against this peer. On failure, prints the reason and returns false. */
    boolean run(List<String> command, PrintStream to) {
        try {
            List<String> args = new ArrayList<>();
            // Escape a leading @, which would otherwise name an argument file.
            command.stream().skip(1).forEach(word -> args.add(word.startsWith("@") ? "@" + word : word));
            args.addAll(List.of("--peer=" + client().addresses().get(0), "--data-dir=" + options.peerDir()));
            Stream.of(Opt.KEY_FILE, Opt.TLS_KEYSTORE, Opt.TLS_PASSWORD_FILE).filter(options::has)
                    .forEach(opt -> args.add(opt.flag + "=" + options.get(opt, "")));
            return commands.run(command.get(0), args, to, err) == Subcommand.OK;
        } catch (UsageException | IOException e) {
            err.println("peer: " + e.getMessage());
            return false;
        }
    }

    /** Tests only these channels, since {@code alarm test} would notify everyone. Returns whether all test messages were sent. */
    boolean testChannels(List<String> channels, Prompter prompter) throws IOException {
        List<String> names = channels.stream().flatMap(channel -> HostChannels.ids(channel).stream()).toList();
        List<Answer> receipts = Answer.read(post("/alarms/test", "to", String.join(",", names)),
                answer -> answer.each("receipts", each -> each));
        receipts.forEach(each -> prompter.say(("Test of " + each.text("channel") + " from " + each.text("host") + ": "
                + each.text("status") + " " + each.text("problem")).strip()));
        return !receipts.isEmpty() && receipts.stream().allMatch(each -> each.text("status").equals("sent"));
    }

    /** Sends a change for which there is no command. Its JSON body has one member. */
    HttpText.Said post(String path, String member, String value) throws IOException {
        String page = client().addresses().get(0);
        String token = ChangeAccess.read(options.peerDir()).token();
        String body = new JsonWriter().beginObject().member(member, value).endObject().toString();
        try {
            String response = new ChangeTarget(client().http(), page, token, "setup@" + options.peerId()).post(path, body);
            return new HttpText.Said(page, response, null);
        } catch (UsageException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Waits until the view has at least {@code minHosts} hosts, and returns false on timeout. While the peer is fetching the history, this
     * prints the progress and restarts the timeout.
     */
    boolean awaitHosts(int minHosts, Duration limit, Prompter prompter) {
        Awaited hasEnoughHosts = () -> client().status().view().ids().size() >= minHosts;
        Awaited isFetching = () -> {
            String fetching = client().status().peer().fetching();
            if (!fetching.isEmpty()) {
                prompter.say("This host is fetching the group's readings " + fetching + ".");
            }
            return !fetching.isEmpty();
        };
        long giveUpAt = System.nanoTime() + MAX_FETCH_TIME.toNanos();
        while (System.nanoTime() - giveUpAt < 0 && await(limit, () -> hasEnoughHosts.hasHappened() || isFetching.hasHappened())) {
            if (await(PROGRESS_INTERVAL, hasEnoughHosts)) {
                return true;
            }
        }
        return false;
    }

    /** Polls until the condition holds, and returns false on timeout or interruption. The condition is checked at least once. */
    static boolean await(Duration limit, Awaited awaited) {
        long began = System.nanoTime();
        do {
            try {
                if (awaited.hasHappened()) {
                    return true;
                }
            } catch (IOException e) {
                // The peer is probably still starting, so retry. The caller handles the timeout.
            }
        } while (System.nanoTime() - began < limit.toNanos() && Threads.sleep(POLL_MS));
        return false;
    }
}
