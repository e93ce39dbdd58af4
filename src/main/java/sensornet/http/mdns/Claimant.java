package sensornet.http.mdns;

import java.util.Comparator;

/**
 * A host that claims an mDNS name.
 *
 * @param address the host's IPv4 address
 * @param mark the tag that identifies the host's group, from a TXT record; empty for other programs
 */
record Claimant(int address, String mark) {
    /** Breaks ties by comparing the bytes of the DNS records, as in RFC 6762, section 8.2. The greater claimant wins. */
    static final Comparator<Claimant> ORDER = Comparator.comparing(Claimant::address, Integer::compareUnsigned)
            .thenComparingInt(claimant -> claimant.mark().length()).thenComparing(Claimant::mark);

    String host() {
        return (address >>> 24) + "." + (address >> 16 & 0xff) + "." + (address >> 8 & 0xff) + "." + (address & 0xff);
    }
}
