package sensornet.http;

/**
 * The options of a peer's dashboard and HTTP API.
 *
 * @param port the TCP port, 0 for any free one, or {@link #OFF}
 * @param bind the value of {@code --http-bind}, or null for the default address
 * @param token allows viewing the dashboard without a client certificate; may be null
 * @param mdns whether this peer answers mDNS queries for the group's name
 */
public record DashboardSettings(int port, String bind, HttpToken token, boolean mdns) {
    /** The port that stands for {@code --http-port off}. */
    public static final int OFF = -1;

    public boolean isOn() {
        return port != OFF;
    }
}
