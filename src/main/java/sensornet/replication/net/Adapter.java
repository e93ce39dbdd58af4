package sensornet.replication.net;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** An interface of this host that has an address, and so could be given to {@code --bind}. */
public record Adapter(String name, String address, Kind kind) {
    private static final Pattern VIRTUAL = Pattern.compile("docker|br-|virbr|veth|tun|tap|wg|tailscale|zt");
    /** Matches USB and modem interfaces. They rank low: a modem or phone reaches no peer, and has the same name as USB Ethernet. */
    private static final Pattern USB_OR_MODEM = Pattern.compile("enx|en\\w*u\\d|usb|ww|ppp");

    /** The types of interface, ordered from most to least likely to reach the other hosts. */
    public enum Kind { CABLE, WIFI_OR_OTHER, USB_OR_MODEM, NO_LINK, VIRTUAL, LOOPBACK }

    /** Returns the interfaces that have a usable address, sorted by kind and then by name. */
    public static List<Adapter> all() throws SocketException {
        List<Adapter> usable = new ArrayList<>();
        for (NetworkInterface nic : NetworkInterface.networkInterfaces().toList()) {
            List<InetAddress> addresses = Interfaces.usable(nic);
            if (!addresses.isEmpty()) {
                usable.add(new Adapter(nic.getName(), addresses.get(0).getHostAddress(), kindOf(nic)));
            }
        }
        usable.sort(Comparator.comparing(Adapter::kind).thenComparing(Adapter::name));
        return usable;
    }

    private static Kind kindOf(NetworkInterface nic) throws SocketException {
        if (nic.inetAddresses().anyMatch(InetAddress::isLoopbackAddress)) {
            return Kind.LOOPBACK;
        }
        if (VIRTUAL.matcher(nic.getName()).lookingAt()) {
            return Kind.VIRTUAL;
        }
        if (!nic.isUp()) {
            return Kind.NO_LINK;
        }
        if (USB_OR_MODEM.matcher(nic.getName()).lookingAt()) {
            return Kind.USB_OR_MODEM;
        }
        return nic.getName().startsWith("e") ? Kind.CABLE : Kind.WIFI_OR_OTHER;
    }

    /**
     * Returns a suggestion to append to the error about {@code bind}, or "" if no other interface works. The peer does not switch by
     * itself, because the other interface may lead to a network that must not see the readings.
     */
    public static String adviceInsteadOf(String bind) throws SocketException {
        return all().stream().filter(other -> other.kind.compareTo(Kind.NO_LINK) < 0 && !other.name.equals(bind)).findFirst()
                .map(other -> ". To use " + other.name + ", which has the address " + other.address
                        + ", run sudo peer setup --yes --bind " + other.name).orElse("");
    }
}
