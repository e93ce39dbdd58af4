package sensornet.bridge.common;

import static sensornet.http.MetricsText.counter;
import static sensornet.http.MetricsText.gauge;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.Counters;
import sensornet.cli.common.UsageException;
import sensornet.http.HttpFront;
import sensornet.http.MetricsText;

/** {@code --http-port}: shows the numbers of a {@link ProgressLine} to Prometheus, on every path. */
public final class BridgeMetrics implements Closeable {
    private static final String PORT = "--http-port";
    private static final String BIND = "--http-bind";

    /** Null without the option. */
    private final HttpFront front;

    static void addTo(CommandSpec spec) {
        spec.addOption(BridgeOptions.option(PORT, "N", "Serve metrics for Prometheus on this TCP port. Default: off."));
        spec.addOption(BridgeOptions.option(BIND, "ADDRESS", "The address on which to serve the metrics. Default: this machine only."));
    }

    /** Begins to serve, if the options say so. */
    public BridgeMetrics(ParseResult line, ProgressLine progress) throws UsageException, IOException {
        String port = line.matchedOptionValue(PORT, "off");
        String bind = line.matchedOptionValue(BIND, null);
        if (port.equals("off")) {
            if (bind != null) {
                throw new UsageException(BIND + " needs " + PORT);
            }
            front = null;
            return;
        }
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new UsageException(PORT + " " + port + " must be a whole number from 0 (any free port) to 65535, or off");
        }
        front = new HttpFront(address(bind), Integer.parseInt(port), null, null, new Counters());
        front.serve("/", new MetricsText(() -> List.of(
                counter("sensornet_bridge_readings", "Readings sent since the start.", progress.readings()),
                gauge("sensornet_bridge_sequence", "Sequence number of the last reading that was sent.", progress.sequence()),
                gauge("sensornet_bridge_active", "1 if this bridge sends, 0 if it stands by or cannot.", progress.isActive() ? 1 : 0),
                counter("sensornet_bridge_failures", "Attempts that failed, at a peer or at the broker.", progress.failures()))));
        front.start();
        if (port.equals("0")) {
            progress.tell("metrics at http://" + front.address() + "/metrics");
        }
    }

    private static InetAddress address(String bind) throws UsageException, IOException {
        try {
            InetAddress address = bind == null ? InetAddress.getByAddress(new byte[] {127, 0, 0, 1}) : InetAddress.getByName(bind);
            if (address.isLoopbackAddress() || address.isAnyLocalAddress() || NetworkInterface.getByInetAddress(address) != null) {
                return address;
            }
        } catch (UnknownHostException e) {
            // An interface, perhaps.
        }
        throw new UsageException(BIND + " " + bind + " must be an address of this machine");
    }

    @Override
    public void close() {
        if (front != null) {
            front.close();
        }
    }
}
