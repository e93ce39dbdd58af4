package sensornet.cli.common;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import sensornet.client.HttpText;

/** The running peer to which a command sends its changes, and the token that authorizes them. */
public final class ChangeTarget {
    /** The timeout for a change. A change waits for every member, and removing a hung member takes 20 seconds by default. */
    private static final int TIMEOUT_MS = 60_000;

    private final HttpText client;
    private final String page;
    private final String token;
    private final String viewToken;
    private final String author;

    public ChangeTarget(HttpText client, String page, String token, String author) {
        this(client, page, token, "", author);
    }

    ChangeTarget(HttpText client, String page, String token, String viewToken, String author) {
        this.viewToken = viewToken;
        this.client = client;
        this.page = page;
        this.token = token;
        this.author = author;
    }

    /** Returns the peer's HTTP address, in the form that {@link HttpText#url} accepts. */
    public String page() {
        return page;
    }

    /** Returns the client for GET requests to {@link #page}. It carries the credentials that the peer may require. */
    public HttpText client() {
        return client;
    }

    /** Returns the read-only token derived from the group key, or "" if the group has no key. */
    public String viewToken() {
        return viewToken;
    }

    public String token() {
        return token;
    }

    /** Calls {@link #post(String, byte[], int)} with a JSON body and the default timeout. */
    public String post(String path, String json) throws UsageException, IOException {
        return post(path, json.getBytes(StandardCharsets.UTF_8), TIMEOUT_MS);
    }

    /**
     * Posts one change, and returns the peer's response.
     *
     * @throws UsageException if the peer rejects the request as invalid
     * @throws IOException with a one-line message, on any other failure; the change may still have been applied
     */
    public String post(String path, byte[] body, int timeoutMs) throws UsageException, IOException {
        HttpText.Reply reply = client.post(page, path, new HttpText.Post(token, author, body), timeoutMs);
        if (reply.status() == 200) {
            return reply.text();
        }
        String line = reply.text().lines().findFirst().orElse("").strip().replaceAll("\\p{C}", "?");
        if (reply.status() == 400) {
            throw new UsageException(line);
        }
        if (reply.status() == 405) {
            throw new IOException(HttpText.url(page) + " runs a release without this command: upgrade it");
        }
        throw new IOException(line.isEmpty() ? HttpText.url(page) + " answers with status " + reply.status() : line);
    }
}
