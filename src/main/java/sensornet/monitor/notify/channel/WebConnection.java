package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import sensornet.base.Fuse;
import sensornet.base.HttpResponseStream;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendProblem.Reason;

/**
 * Connects to a web server, sends one HTTP request and returns the response. The connection is direct or goes through a proxy, as
 * {@link ProxyRoutes} lists, uses TLS for an {@code https} URL, and is closed when its time limit has passed.
 *
 * <p>Java's own HTTP clients are not used, for three reasons. They try only the first address of a server. They send a proxy no login for a
 * tunnel unless a setting of the whole JVM allows the login. And after a failure they do not tell whether the request was sent, although
 * another route may be tried only if the request was not sent.
 */
final class WebConnection implements Closeable {
    private static final int ADDRESS_MS = 3_000;

    private final Socket socket;
    private final Fuse fuse;
    private final URI uri;
    private final ProxyRoutes.Route route;
    /** The socket used for I/O: {@link #socket} itself, or the TLS socket that wraps it. */
    private Socket channel;

    private WebConnection(Socket socket, long deadline, URI uri, ProxyRoutes.Route route) {
        this.socket = socket;
        this.uri = uri;
        this.route = route;
        channel = socket;
        fuse = Fuse.lit(socket, deadline);
    }

    /** Connects over the first route that works. Each attempt gets {@code limitMs}, after which its connection closes automatically. */
    static WebConnection open(URI uri, Map<String, String> environment, int limitMs) throws IOException {
        List<String> problems = new ArrayList<>();
        Reason reason = Reason.OTHER;
        for (ProxyRoutes.Route route : ProxyRoutes.to(uri, environment)) {
            long deadline = System.nanoTime() + limitMs * 1_000_000L;
            try {
                return open(uri, route, deadline);
            } catch (IOException e) {
                SendProblem problem = System.nanoTime() - deadline >= 0 ? SendProblem.TIMEOUT : Problems.of(e);
                String name = nameOf(route, problems.isEmpty());
                problems.add(name + problem);
                if (problem.isUnanswered() && reason == Reason.OTHER) {
                    // Only a timeout on the first, direct route shows that the server itself is slow.
                    reason = name.isEmpty() ? problem.reason() : Reason.UNREACHABLE;
                }
            }
        }
        throw new Problems.SafeException(reason, String.join("; ", problems));
    }

    /** Returns the prefix that names the route in an error message. The direct route is named only after a proxy has failed. */
    private static String nameOf(ProxyRoutes.Route route, boolean isFirst) {
        if (!Proxy.NO_PROXY.equals(route.proxy)) {
            return "through the proxy, ";
        }
        return isFirst ? "" : "directly, ";
    }

    private static WebConnection open(URI uri, ProxyRoutes.Route route, long deadline) throws IOException {
        if (route.proxy == null) {
            throw new Problems.SafeException("its variable must be like http://USER:PASSWORD@HOST:PORT");
        }
        ChannelUrl.Server server = ChannelUrl.Server.of(uri);
        Socket socket;
        if (route.proxy.type() == Proxy.Type.HTTP && route.proxy.address() instanceof InetSocketAddress proxy) {
            socket = dial(addresses(proxy.getHostString(), proxy.getPort()), () -> new Socket(Proxy.NO_PROXY), deadline);
        } else {
            socket = dial(addresses(server.host(), server.port()), () -> new Socket(route.proxy), deadline);
        }
        WebConnection connection = new WebConnection(socket, deadline, uri, route);
        try {
            socket.setTcpNoDelay(true);
            if (connection.isSecure()) {
                connection.secure(server);
            }
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /** Resolves the host name. If that fails, returns an unresolved address, which only a SOCKS proxy can connect to. */
    static List<InetSocketAddress> addresses(String host, int port) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host)).map(address -> new InetSocketAddress(address, port)).toList();
        } catch (IOException e) {
            return List.of(InetSocketAddress.createUnresolved(host, port));
        }
    }

    /** Connects to the first address that answers before {@code deadline}, a {@link System#nanoTime} value. */
    static Socket dial(List<InetSocketAddress> addresses, Supplier<Socket> sockets, long deadline) throws IOException {
        IOException failure = new SocketTimeoutException();
        for (int i = 0; i < addresses.size() && System.nanoTime() - deadline < 0; i++) {
            int left = addresses.size() - i;
            long shareMs = (deadline - System.nanoTime()) / 1_000_000 / left + 1;
            Socket socket = sockets.get();
            try {
                socket.connect(addresses.get(i), (int) Math.max(1, left == 1 ? shareMs : Math.min(ADDRESS_MS, shareMs)));
                return socket;
            } catch (IOException e) {
                socket.close();
                failure = e;
            }
        }
        throw failure;
    }

    private boolean isSecure() {
        return uri.getScheme().equalsIgnoreCase("https");
    }

    /** Returns whether this is plain HTTP through an HTTP proxy, which contacts the server only when it gets a request. */
    boolean isForwarded() {
        return route.proxy.type() == Proxy.Type.HTTP && !isSecure();
    }

    private void secure(ChannelUrl.Server server) throws IOException {
        if (route.proxy.type() == Proxy.Type.HTTP) {
            write("CONNECT " + server, Map.of("Host", server.toString(), "Proxy-Authorization", route.authorization), "");
            // Buffering cannot consume TLS bytes here, because the client speaks first in the handshake.
            int status = new HttpResponseStream(socket.getInputStream()).status();
            if (status / 100 != 2) {
                throw new Problems.SafeException("HTTP " + status + (status == 407 ? ": check the login in https_proxy" : ""));
            }
        }
        SSLSocket tls = (SSLSocket) ((SSLSocketFactory) SSLSocketFactory.getDefault())
                .createSocket(socket, server.bareHost(), server.port(), true);
        channel = tls;
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        tls.startHandshake();
    }

    /** Sends the request and returns the response. {@code body} is null for a request without a body. */
    HttpResponseStream exchange(String method, Map<String, String> headers, String body) throws IOException {
        boolean forwarded = isForwarded();
        Map<String, String> all = new LinkedHashMap<>();
        all.put("Host", uri.getRawAuthority().replaceFirst(isSecure() ? ":443$" : ":80$", ""));
        all.put("User-Agent", "Sensornet");
        all.put("Accept", "*/*");
        all.put("Connection", "close");
        all.put("Proxy-Authorization", forwarded ? route.authorization : "");
        all.put("Content-Length", body == null ? "" : Integer.toString(body.getBytes(UTF_8).length));
        all.putAll(headers);
        String path = (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath()) + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
        try {
            write(method + " " + (forwarded ? "http://" + uri.getRawAuthority() : "") + path, all, body == null ? "" : body);
            return new HttpResponseStream(channel.getInputStream());
        } catch (IOException e) {
            throw fuse.isBurnt() ? new SocketTimeoutException() : e;
        }
    }

    private void write(String request, Map<String, String> headers, String body) throws IOException {
        StringBuilder text = new StringBuilder(request).append(" HTTP/1.1\r\n");
        headers.forEach((name, value) -> text.append(value.isEmpty() ? "" : name + ": " + value.replaceAll("\\p{Cntrl}", " ") + "\r\n"));
        channel.getOutputStream().write(text.append("\r\n").append(body).toString().getBytes(UTF_8));
    }

    /** Replaces the overall deadline with an idle timeout, for reading a long-lived stream. */
    void keepOpen(int idleMs) throws IOException {
        fuse.close();
        channel.setSoTimeout(idleMs);
    }

    /** Closes the connection without blocking. Any thread may call this. */
    @Override
    public void close() throws IOException {
        fuse.close();
        socket.close();
    }
}
