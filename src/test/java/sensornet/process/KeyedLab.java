package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import sensornet.tls.GroupKey;

/** Hosts with a group key and {@code --keep-data}, and the owner's commands. */
public final class KeyedLab {
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public final GroupKey key = GroupKey.random();
    /** Additional options of the hosts that start from now on. */
    public final List<String> options = new ArrayList<>();
    private final Peers peers;
    private final Path keyFile;
    private final Map<String, PeerProcess> hosts = new TreeMap<>();

    public KeyedLab(Peers peers) throws IOException {
        this.peers = peers;
        keyFile = peers.dir().resolve("group.key");
        key.write(keyFile);
    }

    /** Takes effect for commands at once, and for a host at its next startup. */
    public void useKeys(GroupKey... keys) throws IOException {
        Files.write(keyFile, Stream.of(keys).map(GroupKey::line).toList());
    }

    public void start(String... ids) {
        start(PeerProcess.Launch.PLAIN, ids);
    }

    /** Returns when all running hosts are one group. */
    public void start(PeerProcess.Launch launch, String... ids) {
        List<String> all = new ArrayList<>(Peers.QUICK);
        all.addAll(List.of("--broadcast-port", "" + peers.broadcastPort(), "--sensor", "stdin", "--keep-data", "--key-file", "" + keyFile));
        all.addAll(options);
        Stream.of(ids).forEach(id -> hosts.put(id, peers.startAt(peers.dir().resolve("data"), id, launch, all)));
        Peers.awaitOneGroup(List.copyOf(hosts.values()));
    }

    public void kill(String... ids) {
        PeerProcess.kill9(Stream.of(ids).map(hosts::remove).toList());
    }

    public PeerProcess host(String id) {
        return hosts.get(id);
    }

    /** Runs a command with the key, which finds a host by itself. */
    public Jar.Ended run(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--key-file", keyFile.toString(), "--broadcast-port", "" + peers.broadcastPort()));
        return peers.execute(all);
    }

    /** Returns the output of a command that must succeed. */
    public String ask(String... words) {
        Jar.Ended ended = run(words);
        assertEquals(0, ended.code(), ended::toString);
        return ended.out();
    }

    /** Returns the change token of {@code link --for}. */
    public String tokenFor(String name) {
        return ask("link", "--for", name).lines().findFirst().orElseThrow().split("#change=")[1];
    }

    /** Returns the view token of {@code link --for}. */
    public String viewTokenFor(String name) {
        return ask("link", "--for", name).split("[=#]")[1];
    }

    /** Returns the status, a blank, and the body. */
    public String get(String id, String path) {
        return send(request(id, path).header("Authorization", "Bearer " + key.viewToken()));
    }

    /** Sends a change as the dashboard does, with a typed name. Returns the status, a blank, and the body. */
    public String post(String id, String path, String token, String body) {
        return send(request(id, path).header("Sensornet-Token", token).header("Sensornet-Author", "Typed")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    public String whoami(String id, String token) {
        return post(id, "/links/whoami", token, "{}");
    }

    public HttpRequest.Builder request(String id, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + host(id).httpAddress() + path));
    }

    public static String send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
