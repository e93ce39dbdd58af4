package sensornet;

import java.io.IOException;
import java.net.InetAddress;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Counters;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;
import sensornet.http.HttpFront;
import sensornet.http.HttpToken;
import sensornet.mdns.GroupName;
import sensornet.net.BindAddress;
import sensornet.net.NetException;
import sensornet.net.NoAddressYet;
import sensornet.tls.GroupKey;

/** Keeps a peer's HTTP port at the right address, and its change token in the data directory. Idle with {@code --http-port off}. */
final class PageServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);

    private final PeerConfig config;
    private final Counters counters;
    /** Null while there is no page. */
    private volatile HttpFront http;
    private volatile Consumer<HttpFront> routes;

    PageServer(PeerConfig config, Counters counters) {
        this.config = config;
        this.counters = counters;
    }

    /** Takes the port, before the start changes any file. */
    void bind(BindAddress address) throws IOException {
        if (config.httpPort() >= 0) {
            http = front(address);
        }
    }

    boolean isOn() {
        return http != null;
    }

    /** @param addRoutes called now, and after each move */
    void start(Consumer<HttpFront> addRoutes) {
        routes = addRoutes;
        serve();
    }

    /** As peers announce it; empty without a page. */
    String address() {
        return http == null ? "" : http.address();
    }

    /** For the links in messages; empty without a page. */
    String linkAddress() {
        return http == null ? "" : http.linkAddress();
    }

    /** A page whose address stays is not touched: its port is in use, and perhaps fixed. */
    void move(BindAddress next) throws IOException {
        if (http != null && !http.host().equals(host(next))) {
            HttpFront moved = front(next);
            http.close();
            http = moved;
            serve();
        }
    }

    private HttpFront front(BindAddress bind) throws IOException {
        InetAddress at = host(bind);
        if (config.tls() == null && !at.isLoopbackAddress()) {
            LOG.warn("The page is open to everyone who reaches {}{}: they can read all readings, and change nothing", at.getHostAddress(),
                    config.httpToken() == null ? "" : " and has the token");
        }
        return new HttpFront(at, config.httpPort(), config.tls(), config.httpToken(), counters);
    }

    /** Where the page listens while the peer has that address. */
    private InetAddress host(BindAddress bind) throws IOException {
        if (config.httpBind() == null) {
            return HttpFront.usually(bind.address(), config.tls() != null);
        }
        try {
            return BindAddress.find(config.httpBind()).address();
        } catch (NoAddressYet e) {
            LOG.warn("--http-bind {}: {}; the page is for this machine only until the peer's own address changes", config.httpBind(),
                    e.getMessage());
            return InetAddress.getLoopbackAddress();
        } catch (NetException e) {
            throw new IOException("--http-bind " + config.httpBind() + ": " + e.getMessage(), e);
        }
    }

    private void serve() {
        routes.accept(http);
        allowChanges();
        if (config.mdns()) {
            http.answerAs(GroupName.of(config.group()));
        }
        http.start();
        LOG.info("Page, /status and /metrics at {}/", HttpText.url(http.browserAddress()));
    }

    /** A full disk must not keep the peer from starting: expiry may be about to free it. */
    private void allowChanges() {
        GroupKey key = config.tls() == null || config.isNamedByCertificate() ? null : config.tls().keys().get(0);
        String token = key == null ? ChangeAccess.tokenOf(config.peerDir()) : key.changeToken();
        http.allowChanges(HttpToken.of(token));
        try {
            new ChangeAccess(token, http.browserAddress(), config.group(), config.broadcastPort(), key == null ? "" : key.viewToken())
                    .write(config.peerDir());
        } catch (IOException e) {
            LOG.warn("Cannot write {} ({}): commands that change something need another peer until this one is restarted",
                    config.peerDir().resolve(ChangeAccess.FILE), e.toString());
        }
    }

    @Override
    public void close() {
        if (http != null) {
            http.close();
        }
    }
}
