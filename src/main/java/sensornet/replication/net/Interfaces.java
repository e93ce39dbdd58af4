package sensornet.replication.net;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Which addresses of an interface other peers can use, and which of them a peer binds to. Any thread. */
public final class Interfaces {
    private static final Path IPV6_FLAGS = Path.of("/proc/net/if_inet6");
    private static final Path DEVICES = Path.of("/proc/net/dev");
    // Of the kernel's flags, linux/if_addr.h:
    private static final int TEMPORARY = 0x01;
    private static final int DUPLICATE = 0x08;
    private static final int DEPRECATED = 0x20;
    private static final int TENTATIVE = 0x40;

    private Interfaces() {
    }

    /**
     * Whether this address, host name or interface is one that no other machine can reach. False if there is none of that
     * name. May ask a name service, but logs nothing.
     */
    public static boolean isThisMachineOnly(String text) {
        try {
            NetworkInterface named = NetworkInterface.getByName(text);
            List<InetAddress> all = named != null ? Collections.list(named.getInetAddresses())
                    : exists(text) ? List.of() : List.of(InetAddress.getAllByName(text));
            // An interface without an address will get one, and then others can reach it.
            return !all.isEmpty() && all.stream().allMatch(InetAddress::isLoopbackAddress);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether the text itself shows that this host is loopback. No name service is asked, since its answer can change. */
    public static boolean namesLoopback(String host) {
        return host.matches("(?i)(.*\\.)?localhost\\.?|127\\.[\\d.]+|0\\.0\\.0\\.0|\\[[0:]*1?]");
    }

    /** Whether Linux has an interface of that name. Java does not see one without an address, as before its link has come up. */
    static boolean exists(String name) {
        return ofKernel().contains(name);
    }

    /** Whether this host has an interface to a network, and no address yet on any. Only Linux tells that it has none but loopback. */
    static boolean awaitsNetwork() throws SocketException {
        return ofKernel().size() != 1 && NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .allMatch(a -> a.isLoopbackAddress() || a.isLinkLocalAddress());
    }

    private static List<String> ofKernel() {
        try {
            return Files.readAllLines(DEVICES, StandardCharsets.ISO_8859_1).stream().filter(line -> line.contains(":"))
                    .map(line -> line.substring(0, line.indexOf(':')).strip()).toList();
        } catch (IOException e) {
            return List.of(); // not Linux
        }
    }

    /**
     * The preferred one comes first: IPv4 before IPv6, because only IPv4 has broadcasts; self-assigned addresses
     * (169.254) after the others; then in the order of the system, so that an address that is added later changes
     * nothing.
     */
    static List<InetAddress> usable(NetworkInterface nic) {
        Map<InetAddress, Integer> flags = ipv6Flags();
        List<InetAddress> all = new ArrayList<>();
        for (InetAddress a : Collections.list(nic.getInetAddresses())) {
            // A link-local IPv6 address is valid only with a zone, and each machine names its zones itself.
            if (a instanceof Inet4Address || !a.isLinkLocalAddress()) {
                all.add(withoutZone(a));
            }
        }
        all.removeIf(a -> isUnready(a, flags));
        if (!Sockets.WINDOWS) {
            Collections.reverse(all); // the JDK lists the addresses in reverse
        }
        all.sort(Comparator.comparing(Interfaces::kind)
                .thenComparing(a -> flags.getOrDefault(a, 0) & (TEMPORARY | DEPRECATED))
                .thenComparing(a -> a instanceof Inet4Address ? "" : a.getHostAddress())); // IPv6 has no order of its own
        return all;
    }

    /** Whether the system still checks that it is free (IPv6 only, a second or two), or found it in use: it cannot be bound. */
    static boolean isUnready(InetAddress address) {
        return isUnready(address, ipv6Flags());
    }

    private static boolean isUnready(InetAddress address, Map<InetAddress, Integer> flags) {
        return (flags.getOrDefault(address, 0) & (TENTATIVE | DUPLICATE)) != 0;
    }

    /** The lower the number, the easier other peers find the address. */
    static int kind(InetAddress address) {
        return !(address instanceof Inet4Address) ? 2 : address.isLinkLocalAddress() ? 1 : 0;
    }

    /** An IPv6 address without its zone, such as {@code %eth0}, which only this machine knows. */
    static InetAddress withoutZone(InetAddress address) {
        try {
            return address instanceof Inet6Address ? InetAddress.getByAddress(address.getAddress()) : address;
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e); // only for bytes that are not an address
        }
    }

    /** Null where there is none: IPv6, point-to-point. */
    public static InetAddress broadcastOf(InetAddress address) throws SocketException {
        return broadcastOf(address, NetworkInterface.getByInetAddress(address));
    }

    /** @param nic the interface that has the address, or null */
    static InetAddress broadcastOf(InetAddress address, NetworkInterface nic) throws SocketException {
        if (!(address instanceof Inet4Address) || nic == null || nic.isPointToPoint()) {
            return null;
        }
        for (InterfaceAddress a : nic.getInterfaceAddresses()) {
            if (a.getAddress().equals(address)) {
                InetAddress told = a.getBroadcast();
                return told != null && !told.isAnyLocalAddress() ? told : lastOf(address, a.getNetworkPrefixLength());
            }
        }
        return null;
    }

    /** Computed, for addresses that were added without one ({@code ip addr add} without {@code brd +}). */
    private static InetAddress lastOf(InetAddress address, int prefix) {
        if (prefix < 1 || prefix > 30) {
            return null;
        }
        byte[] bytes = address.getAddress();
        for (int bit = prefix; bit < 32; bit++) {
            bytes[bit / 8] |= (byte) (0x80 >> bit % 8);
        }
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    /** By address; empty where the system does not say. Each line has address, index, prefix, scope, flags, interface. */
    private static Map<InetAddress, Integer> ipv6Flags() {
        Map<InetAddress, Integer> flags = new HashMap<>();
        try {
            for (String line : Files.readString(IPV6_FLAGS, StandardCharsets.US_ASCII).split("\n")) {
                String[] fields = line.strip().split(" +");
                if (fields.length >= 6) {
                    flags.put(InetAddress.getByAddress(HexFormat.of().parseHex(fields[0])), Integer.parseInt(fields[4], 16));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            return flags; // not Linux, or no IPv6
        }
        return flags;
    }
}
