package sensornet.http;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.base.Internal;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;
import sensornet.mdns.GroupName;
import sensornet.net.BindAddress;
import sensornet.net.NetException;
import sensornet.net.NoAddressYet;
import sensornet.tls.GroupKey;
import sensornet.tls.Tls;

/** Keeps a peer's HTTP port at the right address, and its change token in the data directory. Idle with {@code --http-port off}. */
@Internal
public final class PageServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);

    /**
     * @param port 0 for any free one, -1 for no page
     * @param bind as {@code --http-bind}, or null
     * @param tls null without TLS
     * @param token allows viewing the page without a client certificate; may be null
     * @param mdns whether this peer answers for the name of the group
     * @param directory of the peer's data
     */
    public record Options(int port, String bind, Tls tls, HttpToken token, String group, boolean mdns, int broadcastPort, Path directory) {
    }

    private final Options options;
    private final Counters counters;
    /** Null while there is no page. */
    private volatile HttpFront http;
    private volatile Consumer<HttpFront> routes;
    /** Null before the start. */
    private volatile ExtraPages extra;
    /** For which this peer answers by mDNS; null if for none. */
    private volatile String groupName;

    public PageServer(Options options, Counters counters) {
        this.options = options;
        this.counters = counters;
        groupName = options.mdns() ? GroupName.of(options.group()) : null;
    }

    /** Takes the port, before the start changes any file. */
    public void bind(BindAddress address) throws IOException {
        if (options.port() >= 0) {
            http = front(host(address));
        }
    }

    public boolean isOn() {
        return http != null;
    }

    /** @param addRoutes called now, and after each move */
    public void start(Consumer<HttpFront> addRoutes) {
        routes = addRoutes;
        serve();
    }

    /** As peers announce it; empty without a page. */
    public String address() {
        return http == null ? "" : http.address();
    }

    /** For the links in messages; empty without a page. */
    public String linkAddress() {
        return http == null ? "" : http.linkAddress();
    }

    /** A page whose address stays is not touched: its port is in use, and perhaps fixed. */
    public void move(BindAddress next) throws IOException {
        if (http != null && !http.host().equals(host(next))) {
            extra.close(); // it may have that address already
            HttpFront moved = front(host(next));
            http.close();
            http = moved;
            serve();
        }
    }

    /** The group's name has changed, because of a conflict. */
    public void answerAs(String name) {
        groupName = name;
        if (http != null) {
            http.answerAs(name);
        }
    }

    /** The parts of {@code --http-bind}. The first is the one that others are told. */
    private List<String> places() {
        return Stream.of(options.bind().split(",", -1)).map(String::strip).toList();
    }

    private List<String> extraPlaces() {
        if (options.bind() != null) {
            return places();
        }
        // A key moves the page to the network. Grafana or a tunnel on this host still look for it where it is without one.
        return key() != null && options.port() > 0 && !http.host().isLoopbackAddress() ? List.of("127.0.0.1") : List.of();
    }

    private HttpFront front(InetAddress at) throws IOException {
        HttpFront front = new HttpFront(at, options.port(), options.tls(), options.token(), counters);
        if (options.tls() == null && !at.isLoopbackAddress()) {
            LOG.warn("The page is open to everyone who reaches {}{}: they can read all readings, and change nothing", at.getHostAddress(),
                    options.token() == null ? "" : " and has the token");
        }
        return front;
    }

    /** Where the page listens while the peer has that address. */
    private InetAddress host(BindAddress bind) throws IOException {
        if (options.bind() == null) {
            return HttpFront.usually(bind.address(), options.tls() != null);
        }
        try {
            return BindAddress.find(places().get(0)).address();
        } catch (NetException e) {
            if (e instanceof NoAddressYet || bind == BindAddress.NOWHERE || extra != null) {
                return InetAddress.getLoopbackAddress(); // ExtraPages says so, and waits for the address
            }
            throw new IOException("--http-bind " + options.bind() + ": " + e.getMessage(), e);
        }
    }

    private void serve() {
        String token = key() == null ? ChangeAccess.tokenOf(options.directory()) : key().changeToken();
        writeAccess(token);
        started(http, token);
        LOG.info("Page, /status and /metrics at {}/", HttpText.url(http.browserAddress()));
        extra = new ExtraPages(http.host(), at -> started(front(at), token));
        extra.start(extraPlaces());
    }

    private HttpFront started(HttpFront front, String changeToken) {
        routes.accept(front);
        front.allowChanges(HttpToken.of(changeToken));
        if (groupName != null) {
            front.answerAs(groupName);
        }
        front.start();
        return front;
    }

    /** Null if the group has none. */
    private GroupKey key() {
        return options.tls() == null || options.tls().keys().isEmpty() ? null : options.tls().keys().get(0);
    }

    /** A full disk must not keep the peer from starting: expiry may be about to free it. */
    private void writeAccess(String token) {
        GroupKey key = key();
        try {
            new ChangeAccess(token, http.browserAddress(), options.group(), options.broadcastPort(), key == null ? "" : key.viewToken())
                    .write(options.directory());
        } catch (IOException e) {
            LOG.warn("Cannot write {} ({}): commands that change something need another peer until this one is restarted",
                    options.directory().resolve(ChangeAccess.FILE), e.toString());
        }
    }

    @Override
    public void close() {
        if (extra != null) {
            extra.close();
        }
        if (http != null) {
            http.close();
        }
    }
}
