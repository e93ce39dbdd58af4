package sensornet.notify;

import java.util.regex.Pattern;

/** The link in a message. */
public final class PageLink {
    /** On a phone these addresses would mean the phone itself, or nothing. */
    private static final Pattern LOCAL = Pattern.compile("https?://(127\\.[\\d.]+|0\\.0\\.0\\.0|localhost|\\[[0:]*1?]|\\[.*%.*]):\\d+");

    private PageLink() {
    }

    /**
     * The URL of a peer's page, or empty if other machines cannot reach it.
     *
     * @param address {@code HOST:PORT} or {@code https://HOST:PORT}; empty without a page
     */
    public static String of(String address) {
        String url = address.contains("://") ? address : "http://" + address;
        return address.isEmpty() || LOCAL.matcher(url).matches() ? "" : url + "/";
    }
}
