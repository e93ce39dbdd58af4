package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * What a browser without a valid token gets in place of the page: whom to ask for the link, and a field to paste it. The browser's own box
 * would ask for a user and a password, which nobody was given. The answer tells nothing about the group.
 */
final class LockedPage {
    private static final Set<String> PATHS = Set.of("/", "/index.html");
    /** Style and script stand in the answer, since every other file needs the token too. */
    private static final String POLICY = "default-src 'none'; script-src 'nonce-{nonce}'; style-src 'nonce-{nonce}'; img-src data:;"
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private LockedPage() {
    }

    /** Whether a browser asks for the page. Java's own client asks for HTML too, but sends its password only after a challenge. */
    static boolean suits(HttpExchange exchange) {
        boolean isBrowser = header(exchange, "Accept").contains("text/html") && !header(exchange, "User-Agent").startsWith("Java");
        return isBrowser && PATHS.contains(exchange.getRequestURI().getPath());
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    static void answer(HttpExchange exchange) throws IOException {
        String nonce = UUID.randomUUID().toString();
        String page = resource("locked.html").replace("{nonce}", nonce).replace("{script}", resource("/page/locked.js"));
        exchange.getResponseHeaders().set("Content-Security-Policy", POLICY.replace("{nonce}", nonce));
        Answers.send(exchange, 401, "text/html; charset=utf-8", page.getBytes(StandardCharsets.UTF_8));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = LockedPage.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
