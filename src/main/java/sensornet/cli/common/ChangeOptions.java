package sensornet.cli.common;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ParseResult;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;
import sensornet.http.OwnNames;
import sensornet.replication.store.directory.DataDirectory;
import sensornet.tls.GroupKey;

/**
 * Finds the peer and the credentials for a command that makes changes. The credentials come from the group key, or from the data directory
 * of a peer on this host.
 */
public final class ChangeOptions {
    /** The data directory of the Debian package's service. */
    public static final Path OF_SERVICE = Path.of("/var/lib/sensornet");
    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_ANSWER = 1_024;

    /** A peer that runs on this host. */
    private record Local(String id, ChangeAccess access) {
    }

    private ChangeOptions() {
    }

    /** @throws IOException with a one-line message, if no matching peer is running or its data directory cannot be read */
    public static ChangeTarget target(ParseResult line) throws UsageException, IOException {
        List<GroupKey> keys = PeerOptions.keys(line);
        Optional<PeerClient> local = keys.isEmpty() ? Optional.empty() : AnyPeer.local(line, TIMEOUT_MS);
        return local.isEmpty() ? targetBySearch(line) : withKey(local.get().http(), local.get().addresses().get(0), keys.get(0));
    }

    /** Like {@link #target}, but with a key, this host's peer gets no preference. */
    public static ChangeTarget targetBySearch(ParseResult line) throws UsageException, IOException {
        List<GroupKey> keys = PeerOptions.keys(line);
        return keys.isEmpty() ? byDirectory(line, PeerOptions.client(line)) : byKey(AnyPeer.search(line, TIMEOUT_MS), keys.get(0));
    }

    /** Like {@link #targetBySearch}, but with a key, skips the peers whose release lacks this GET route. */
    public static ChangeTarget targetWithRoute(ParseResult line, String route) throws UsageException, IOException {
        List<GroupKey> keys = PeerOptions.keys(line);
        if (keys.isEmpty()) {
            return targetBySearch(line);
        }
        PeerClient found = AnyPeer.search(line, TIMEOUT_MS);
        return withKey(found.http(), found.get(route).peer(), keys.get(0));
    }

    /** Returns the first peer that responds. TLS proves that the peer is a group member before the token is sent. */
    private static ChangeTarget byKey(PeerClient found, GroupKey key) throws IOException {
        IOException failure = null;
        for (String address : found.addresses()) {
            try {
                found.http().get(address, "/healthz", TIMEOUT_MS, MAX_ANSWER);
                return withKey(found.http(), address, key);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure == null ? new IOException("no peer answers") : failure;
    }

    private static ChangeTarget withKey(HttpText client, String page, GroupKey key) {
        return new ChangeTarget(client, page, key.changeToken(), key.viewToken(), user() + "@" + OwnNames.host());
    }

    private static String user() {
        return System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name", "somebody"));
    }

    private static ChangeTarget byDirectory(ParseResult line, HttpText client) throws UsageException, IOException {
        Local chosen = local(line);
        ChangeAccess access = chosen.access();
        return new ChangeTarget(client.withToken(access.page(), access.token()), access.page(), access.token(), access.viewToken(),
                user() + "@" + chosen.id());
    }

    /** Returns {@link #localPeer} if its group has a key. Access to the data directory permits changes, so it permits reads too. */
    static Optional<ChangeAccess> keyedPeer(ParseResult line) throws UsageException {
        return localPeer(line).filter(access -> !access.viewToken().isEmpty());
    }

    /** Returns the address and tokens of a running local peer that matches the options, if its data directory is readable. */
    static Optional<ChangeAccess> localPeer(ParseResult line) throws UsageException {
        try {
            return Optional.of(local(line).access());
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private static Local local(ParseResult line) throws UsageException, IOException {
        Path directory = PeerOptions.path(line, Opt.DATA_DIR);
        List<Local> running = running(directory);
        if (running.isEmpty() && !PeerOptions.isGiven(line, Opt.DATA_DIR)) {
            running = running(OF_SERVICE);
        }
        if (running.isEmpty()) {
            throw new IOException("no running peer has its data in " + directory
                    + ": a change needs the --data-dir of a peer on this host, or the group's --key-file");
        }
        return line.hasMatchedOption("--peer") ? byAddress(running, PeerOptions.find(line).get(0)) : byGroup(running, line);
    }

    private static List<Local> running(Path directory) throws IOException {
        try {
            if (!Files.exists(directory)) {
                return List.of();
            }
            List<Path> all = PeerDirectories.isOfPeer(directory) ? List.of(directory) : PeerDirectories.in(directory);
            return withAccess(all.stream().filter(DataDirectory::isInUse).toList());
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read " + e.getFile()
                    + " (permission denied): run this command with sudo, or as the peer's user", e);
        }
    }

    private static List<Local> withAccess(List<Path> directories) throws IOException {
        List<Local> peers = new ArrayList<>();
        Path without = null;
        for (Path directory : directories) {
            try {
                peers.add(new Local(String.valueOf(directory.toAbsolutePath().normalize().getFileName()), ChangeAccess.read(directory)));
            } catch (NoSuchFileException e) {
                without = directory;
            }
        }
        if (peers.isEmpty() && without != null) {
            throw new IOException("the peer in " + without
                    + " does not accept changes: it is still starting, or has --http-port off");
        }
        return peers;
    }

    /** Returns the local peer at the {@code --peer} address. A matching port is enough, since a host name has many spellings. */
    private static Local byAddress(List<Local> running, String address) throws IOException {
        String port = address.substring(address.lastIndexOf(':'));
        List<Local> same = running.stream().filter(p -> p.access().page().endsWith(port)).toList();
        return same.stream().filter(p -> p.access().page().endsWith(address)).findFirst().or(() -> same.stream().findFirst())
                .orElseThrow(() -> new IOException("--peer " + address + " is not among the peers in the data directory (they are at "
                        + running.stream().map(p -> p.access().page()).toList() + "): give the matching --data-dir, or leave --peer out"));
    }

    /** Selects a local peer by --group and --broadcast-port. Their defaults apply only if peers of several groups would match. */
    private static Local byGroup(List<Local> running, ParseResult line) throws UsageException, IOException {
        String group = PeerOptions.group(line);
        int port = PeerOptions.broadcastPort(line);
        List<Local> possible = running.stream()
                .filter(p -> p.access().group().equals(group) || !PeerOptions.isGiven(line, Opt.GROUP))
                .filter(p -> p.access().broadcastPort() == port || !PeerOptions.isGiven(line, Opt.BROADCAST_PORT)).toList();
        boolean isOneGroup = possible.stream().map(p -> optionsOf(p.access())).distinct().count() == 1;
        return possible.stream().filter(p -> isOneGroup || (p.access().group().equals(group) && p.access().broadcastPort() == port))
                .findFirst().orElseThrow(() -> new IOException("no peer of group " + group + " on UDP port " + port
                        + " uses the data directory: the peers there were started with "
                        + running.stream().map(p -> optionsOf(p.access())).distinct().toList()));
    }

    static String optionsOf(ChangeAccess peer) {
        return "--group " + peer.group() + " --broadcast-port " + peer.broadcastPort();
    }
}
