package sensornet.replication.net;

/**
 * An address to dial, shown as {@code host:port} or {@code [::1]:port}.
 *
 * @param host a name or a literal, without brackets
 * @param port 1-65535
 */
public record HostPort(String host, int port) {

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
