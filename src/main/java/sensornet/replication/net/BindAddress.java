package sensornet.replication.net;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one address that everything is bound to, and that other peers are told.
 *
 * @param broadcast the subnet-directed broadcast address of that interface; null where there is none (IPv6,
 *     point-to-point): then peers find each other by seeds only
 */
public record BindAddress(InetAddress address, InetAddress broadcast) {
    /** For a peer whose interface has no address yet: no other peer finds it, but it takes readings. */
    public static final BindAddress NOWHERE = new BindAddress(InetAddress.getLoopbackAddress(), null);
    private static final Logger LOG = LoggerFactory.getLogger(BindAddress.class);

    public boolean isLoopback() {
        return address.isLoopbackAddress();
    }

    /**
     * Finds the address, and logs what the user should know about the choice.
     *
     * @param text an address or name of this machine, or the name of one of its interfaces
     * @throws NoAddressYet the interface exists but has no address that other peers could use, or the address exists but
     *     cannot be used yet, or this host has no address at all
     * @throws NetException one line that says what is wrong and lists the choices
     */
    public static BindAddress resolve(String text) throws NetException {
        BindAddress found = find(text);
        found.explain(text);
        return found;
    }

    /** Logs why {@code text} stands for this address, where that is not obvious. */
    void explain(String text) {
        try {
            NetworkInterface named = NetworkInterface.getByName(text);
            String shown = address.getHostAddress();
            if (named != null && !named.isUp()) {
                // After a power cut a host is often up before its switch: that is no reason to give up.
                LOG.warn("Interface {} has no link: bound to {}, other peers are found when it comes up", text, shown);
            }
            List<String> others = named == null || isLoopback() ? List.of() : Interfaces.usable(named).stream()
                    .filter(a -> !a.equals(address) && Interfaces.kind(a) == Interfaces.kind(address))
                    .map(InetAddress::getHostAddress).toList();
            if (!others.isEmpty()) {
                LOG.info("Interface {} has several addresses: bound to {}, the first, and not to {}; --bind ADDRESS selects one",
                        text, shown, String.join(", ", others));
            }
            if (named == null && isLoopback() && !isLoopbackByName(text)) {
                LOG.warn("{} is {} on this machine, which no other host can reach: use --bind with an interface, {}", text, shown,
                        choices());
            }
        } catch (SocketException e) {
            LOG.debug("the network interfaces cannot be read", e);
        }
    }

    /** The address that {@code text} stands for now; like {@link #resolve}, but logs nothing. May ask a name service. */
    public static BindAddress find(String text) throws NetException {
        try {
            NetworkInterface named = NetworkInterface.getByName(text);
            if (named == null && Interfaces.exists(text)) {
                throw new NoAddressYet("interface " + text + " has no address yet: check its cable or Wi-Fi, or wait for DHCP");
            }
            InetAddress address = named != null ? best(named, text) : local(text);
            return at(address, NetworkInterface.getByInetAddress(address));
        } catch (SocketException e) {
            throw unreadable(e);
        }
    }

    /** With the broadcast address that belongs to it on {@code holder}, the interface that has it; null if none has. */
    static BindAddress at(InetAddress address, NetworkInterface holder) throws SocketException, NetException {
        // The loopback interface does not say that it has one, but it delivers it.
        boolean loopback = address instanceof Inet4Address && address.isLoopbackAddress();
        return new BindAddress(address, loopback ? literal("127.255.255.255") : Interfaces.broadcastOf(address, holder));
    }

    private static NetException unreadable(SocketException e) {
        return new NetException("the network interfaces cannot be read: " + e.getMessage());
    }

    private static InetAddress best(NetworkInterface named, String text) throws NoAddressYet {
        List<InetAddress> usable = Interfaces.usable(named);
        if (!usable.isEmpty()) {
            return usable.get(0);
        }
        List<String> local = named.inetAddresses().filter(InetAddress::isLinkLocalAddress)
                .map(a -> Interfaces.withoutZone(a).getHostAddress()).toList();
        throw new NoAddressYet("interface " + text + " has no address yet" + (local.isEmpty() ? ""
                : " that other peers could use (" + String.join(", ", local) + " is link-local, and is not valid on another machine)")
                + ": give it one, or wait for DHCP");
    }

    /** Somebody who writes the address itself means it. */
    private static boolean isLoopbackByName(String text) {
        return text.matches("(?i)localhost|ip6-localhost|.*\\.localhost|127\\.[0-9.]+|\\[?[0-9a-f:]*:[0-9a-f:.]*]?");
    }

    private static InetAddress local(String text) throws NetException, SocketException {
        InetAddress[] found;
        try {
            found = InetAddress.getAllByName(withoutBrackets(text));
        } catch (UnknownHostException e) {
            throw new NetException("'" + text + "' is neither an address nor an interface of this machine, "
                    + choices());
        }
        InetAddress address = Arrays.stream(found).min(Comparator.comparing(InetAddress::isLoopbackAddress)
                .thenComparing(Interfaces::kind)).orElseThrow();
        if (address.isAnyLocalAddress()) {
            throw new NetException("'" + text + "' means every interface, but other peers must be told one address: "
                    + choices());
        }
        if (!address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null) {
            String line = "'" + text + "' is not an address of this machine, " + choices();
            throw Interfaces.awaitsNetwork() ? new NoAddressYet(line) : new NetException(line);
        }
        if (address instanceof Inet6Address && address.isLinkLocalAddress()) {
            throw new NetException("'" + text + "' is a link-local IPv6 address, which is not valid on another machine: give the"
                    + " interface one that begins with fd, or an IPv4 address, " + choices());
        }
        InetAddress plain = Interfaces.withoutZone(address);
        if (Interfaces.isUnready(plain)) {
            throw new NoAddressYet("the system still checks whether " + text + " is free on its network");
        }
        return plain;
    }

    private static String withoutBrackets(String text) {
        return text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
    }

    /**
     * The address that a literal stands for. Never asks a name service.
     *
     * @throws NetException it is not an IP address
     */
    public static InetAddress literal(String text) throws NetException {
        try {
            return InetAddress.getByName(text);
        } catch (IOException e) {
            throw new NetException("'" + text + "' is not a valid IP address");
        }
    }

    private static String choices() {
        List<String> all = new ArrayList<>();
        try {
            NetworkInterface.networkInterfaces().forEach(nic -> nic.inetAddresses()
                    .filter(a -> a instanceof Inet4Address || !a.isLinkLocalAddress() && !a.isLoopbackAddress())
                    .forEach(a -> all.add(nic.getName() + " (" + Interfaces.withoutZone(a).getHostAddress() + ")")));
        } catch (SocketException e) {
            return "and the interfaces cannot be listed: " + e.getMessage();
        }
        return "there are: " + String.join(", ", all);
    }
}
