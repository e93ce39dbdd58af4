package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import io.nayuki.qrcodegen.QrCode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import sensornet.internal.choice.GroupSetting;
import sensornet.json.JsonWriter;
import sensornet.logbook.Logbook;

/**
 * The routes that take the page to a colleague's phone, or to a home screen. Both hand back only the token of the asker's own cookie, so
 * nobody learns one here, and a cookie never holds the change token.
 */
final class ShareRoutes {
    /** Far below what a QR code holds. */
    private static final int MAX_LINK = 1_500;

    private ShareRoutes() {
    }

    static void serve(HttpFront front, Logbook logbook) {
        front.serve("/share", ShareRoutes::share);
        front.serve("/manifest.webmanifest", exchange -> manifest(exchange, GroupSetting.TITLE.valueIn(logbook)));
    }

    /** The browser says where the page is: behind a proxy or a VPN this peer cannot know. */
    private static void share(HttpExchange exchange) throws IOException {
        Query query = new Query(exchange, "page");
        String page = query.text("page", "");
        String link = page + "/" + tokenQuery(exchange);
        if (!page.matches("https?://[\\w.:\\[\\]-]+") || link.length() > MAX_LINK) {
            throw query.refuse("page", "a short address such as http://sensors.local:8080");
        }
        Answers.json(exchange, withCode(new JsonWriter().beginObject(), link).endObject().toString());
    }

    /** Adds the link and the rows of its QR code to an object. */
    static JsonWriter withCode(JsonWriter json, String link) {
        QrCode code = QrCode.encodeText(link, QrCode.Ecc.LOW);
        json.member("link", link).name("rows").beginArray();
        for (int y = 0; y < code.size; y++) {
            StringBuilder row = new StringBuilder();
            for (int x = 0; x < code.size; x++) {
                row.append(code.getModule(x, y) ? '1' : '0');
            }
            json.value(row.toString());
        }
        return json.endArray();
    }

    /** The start has the token, since a page on a home screen may not get the browser's cookies. */
    private static void manifest(HttpExchange exchange, String title) throws IOException {
        String json = new JsonWriter().beginObject().member("name", title.isEmpty() ? "Sensornet" : title).member("id", "./")
                .member("start_url", "./" + tokenQuery(exchange)).member("display", "standalone").name("icons").beginArray()
                .beginObject().member("src", "icon.png").member("sizes", "512x512").member("type", "image/png")
                .member("purpose", "any maskable").endObject().endArray().endObject().toString();
        Answers.send(exchange, 200, "application/manifest+json", json.getBytes(StandardCharsets.UTF_8));
    }

    private static String tokenQuery(HttpExchange exchange) {
        String token = LinkToken.inCookie(exchange);
        return token == null ? "" : "?token=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
    }
}
