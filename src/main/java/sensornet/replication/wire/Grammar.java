package sensornet.replication.wire;

import sensornet.model.payload.Ids;

/** The rules for all fields except ids and payloads. Reading and writing both use them. */
final class Grammar {
    /** Hosts are literal addresses. The longest are those of IPv6 with a zone. */
    static final int MAX_HOST = 64;
    /** The most items of one list. */
    static final int MAX_LIST = 1024;
    /** The most characters of a text for people. */
    static final int MAX_TEXT = 1000;
    /**
     * The highest epoch, sequence number or counter. It is far above all real ones, and sums do not overflow. A journal
     * writes at most 18 digits, so it can hold this number and slightly higher ones.
     */
    static final long MAX_NUMBER = 100_000_000_000_000_000L;

    private Grammar() {
    }

    /** An address or a name; {@code :} and {@code %} only in IPv6, which is written in brackets. */
    static boolean inHost(int c) {
        return Ids.isInside(c) || c == ':' || c == '%';
    }

    static boolean isHost(String s) {
        return s.length() <= MAX_HOST && !s.isEmpty() && s.chars().allMatch(Grammar::inHost);
    }

    /** Printable ASCII that does not end a field or an item of a list. */
    static boolean inToken(int c) {
        return c > ' ' && c < 0x7f && c != ',';
    }

    static boolean isPort(long port) {
        return port >= 1 && port <= 65_535;
    }
}
