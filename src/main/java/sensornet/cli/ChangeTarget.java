package sensornet.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import sensornet.client.HttpText;

/** The running peer that takes a command's changes, with the proof that the command may make them. */
public final class ChangeTarget {
    /** A change waits for every member, and the group needs 20 seconds by default to give up one that hangs. */
    private static final int LIMIT_MS = 60_000;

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

    /** Its address, as for {@link HttpText#url}. */
    public String page() {
        return page;
    }

    /** For GET requests to {@link #page}, which may need the token. */
    public HttpText client() {
        return client;
    }

    /** That of the group's key; "" without one. */
    public String viewToken() {
        return viewToken;
    }

    public String token() {
        return token;
    }

    /** As {@link #post(String, byte[], int)}, with a JSON object. */
    public String post(String path, String json) throws UsageException, IOException {
        return post(path, json.getBytes(StandardCharsets.UTF_8), LIMIT_MS);
    }

    /**
     * Makes one change, and returns the peer's answer.
     *
     * @throws UsageException the peer refuses what the user asked for
     * @throws IOException one line; the change may have been made
     */
    public String post(String path, byte[] body, int limitMs) throws UsageException, IOException {
        HttpText.Reply reply = client.post(page, path, new HttpText.Post(token, author, body), limitMs);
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
