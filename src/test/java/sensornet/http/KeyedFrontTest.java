package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.Needs;
import sensornet.base.Counters;
import sensornet.client.HttpText;
import sensornet.tls.GroupKey;
import sensornet.tls.Tls;

/** The page of a peer that is half-way through a change of the key. */
class KeyedFrontTest {
    private static final GroupKey OLD = GroupKey.random();
    private static final GroupKey NEW = GroupKey.random();
    private static final String BROWSER = "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    private static final String CHALLENGE = "Basic realm=";

    private HttpFront front;

    @BeforeEach
    void serve() throws IOException {
        front = new HttpFront(InetAddress.getLoopbackAddress(), 0, Tls.of(List.of(OLD, NEW), "attic"), null, new Counters());
        front.serve("/", x -> Answers.text(x, 200, "readings"));
        front.serveChange("/change", ChangeRequest::author);
        front.start();
    }

    @AfterEach
    void stop() {
        front.close();
    }

    private String plain(String request, String header) throws IOException {
        Needs.linux("a second loopback address");
        int port = Integer.parseInt(front.address().replaceAll(".*:", ""));
        try (Socket phone = new Socket(front.host(), port, InetAddress.getByName("127.0.0.9"), 0)) {
            phone.getOutputStream().write((request + " HTTP/1.1\r\nHost: lab.local:80\r\nConnection: close\r\n" + header + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            return new String(phone.getInputStream().readAllBytes(), StandardCharsets.UTF_8).substring("HTTP/1.1 ".length());
        }
    }

    private String withTls(GroupKey... keys) throws IOException {
        return new HttpText(Tls.of(List.of(keys), "command")).get(front.address(), "/", 60_000, 100);
    }

    @Test
    @Tag("long")
    void tlsAcceptsTheOldOrNewKeyAndReportsTheFingerprintOfAWrongKey() throws IOException {
        assertEquals("readings", withTls(OLD));
        assertEquals("readings", withTls(NEW, OLD));
        GroupKey other = GroupKey.random();
        String line = assertThrows(IOException.class, () -> withTls(other)).getMessage();
        assertTrue(line.contains("attic has another key: " + OLD.fingerprint() + ", and here it is " + other.fingerprint()), line);
        assertThrows(IOException.class, () -> withTls(other, OLD), "it trusts the peer, and the peer does not trust it");
    }

    @Test
    void plainHttpAcceptsTheViewTokenInALinkAndThenAsACookie() throws IOException {
        assertThat(plain("GET /", "X: y")).startsWith("401");
        assertThat(plain("GET /?token=" + GroupKey.random().viewToken(), "X: y")).startsWith("401");
        String opened = plain("GET /?token=" + NEW.viewToken(), "X: y");
        assertTrue(opened.startsWith("200") && opened.contains("sensornet-80=" + NEW.viewToken() + ";"), opened);
        assertThat(plain("GET /status", "Cookie: a=b; sensornet-80=" + NEW.viewToken())).endsWith("readings");
    }

    @Test
    void unauthorizedBrowserGetsDashboardHelpAndOtherRequestsABasicChallenge() throws IOException {
        for (String request : List.of("GET /", "GET /index.html?wall", "GET /?token=" + GroupKey.random().viewToken())) {
            String answer = plain(request, BROWSER);
            assertTrue(answer.startsWith("401") && answer.contains("Ask whoever") && !answer.contains(CHALLENGE), answer);
        }
        assertThat(plain("GET /report", BROWSER)).contains(CHALLENGE);
        assertThat(plain("GET /", "Accept: */*")).contains(CHALLENGE);
        assertThat(plain("GET /", "Accept: text/html, image/gif, image/jpeg\r\nUser-Agent: Java/17")).contains(CHALLENGE);
    }

    @Test
    void browserGetsABasicAuthChallengeIfAnHttpTokenIsConfigured() throws IOException {
        front.close();
        HttpToken token = HttpToken.of("0123456789abcdef");
        front = new HttpFront(InetAddress.getLoopbackAddress(), 0, Tls.of(List.of(NEW), "attic"), token, new Counters());
        front.start();
        assertThat(plain("GET /", BROWSER)).contains(CHALLENGE);
    }

    @Test
    void changeRequestGets401UnlessTheChangeTokenIsSentAsABearerToken() throws IOException {
        assertThat(plain("POST /change", "Authorization: Bearer " + OLD.viewToken())).startsWith("401");
        assertThat(plain("POST /change", "Cookie: sensornet-80=" + OLD.changeToken())).startsWith("401");
        assertThat(plain("POST /change?token=" + OLD.changeToken(), "X: y")).startsWith("401");
        assertFalse(plain("GET /?token=" + OLD.changeToken(), "X: y").contains(OLD.changeToken()), "it does not become a cookie");
        assertThat(plain("POST /change", "Authorization: Bearer " + OLD.changeToken())).endsWith("page at 127.0.0.9");
    }

    @Test
    void validCookieOverridesAWrongPasswordAndIsRenewedOnDashboardLoad() throws IOException {
        String cookie = "Cookie: sensornet-80=" + NEW.viewToken();
        assertThat(plain("GET /status", cookie + "\r\nAuthorization: Basic YTpi")).endsWith("readings");
        assertThat(plain("GET /", cookie)).contains("sensornet-80=" + NEW.viewToken() + "; Path=/; Max-Age=");
    }
}
