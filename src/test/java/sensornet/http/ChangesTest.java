package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.Needs;
import sensornet.base.Counters;
import sensornet.cli.common.ChangeTarget;
import sensornet.cli.common.UsageException;
import sensornet.client.HttpText;

class ChangesTest {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    private final List<String> changed = new CopyOnWriteArrayList<>();
    private final Counters counters = new Counters();
    private HttpFront front;

    @BeforeEach
    void serve() throws IOException {
        front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, counters);
        front.serve("/", x -> Answers.text(x, 404, "not found\n"));
        front.serveChange("/name", request -> {
            changed.add(request.author() + ": " + request.text("name"));
            return "{}";
        });
        front.allowChanges(HttpToken.of(TOKEN));
        front.start();
    }

    @AfterEach
    void stop() {
        front.close();
    }

    private ChangeTarget with(String token) {
        return new ChangeTarget(new HttpText(null), front.address(), token, "jörg\r\nX: y@attic");
    }

    private int status(String method, String headers) throws IOException {
        try (Socket socket = new Socket(front.host(), Integer.parseInt(front.address().replaceAll(".*:", "")))) {
            socket.getOutputStream().write((method + " /name?name=a&token=" + TOKEN + " HTTP/1.1\r\nHost: localhost\r\n" + headers
                    + "Content-Length: 12\r\n\r\n{\"name\":\"a\"}").getBytes(StandardCharsets.US_ASCII));
            return Integer.parseInt(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII).substring(9));
        }
    }

    @Test
    void postWithTheBearerTokenAppliesTheChangeAndIdentifiesItsAuthor() throws Exception {
        assertEquals("{}", with(TOKEN).post("/name", "{\"name\":\"Kühlschrank\"}"));
        assertEquals(200, status("POST", "Authorization: Bearer " + TOKEN + "\r\n"));
        assertEquals(List.of("jörg  X: y@attic: Kühlschrank", "page at 127.0.0.1: a"), changed);
    }

    @Test
    void changeIsRefusedEvenFromLocalhostUnlessPostedWithAValidBearerToken() throws IOException {
        String password = Base64.getEncoder().encodeToString(("me:" + TOKEN).getBytes(StandardCharsets.US_ASCII));
        assertEquals(401, status("POST", ""));
        assertEquals(401, status("POST", "Authorization: Basic " + password + "\r\n"), "a browser adds that to another site's form");
        assertEquals(404, status("GET", "Authorization: Bearer " + TOKEN + "\r\n"));
        assertEquals(405, status("PUT", "Authorization: Bearer " + TOKEN + "\r\n"));
        assertThat(assertThrows(IOException.class, () -> with("wrong").post("/name", "{}")).getMessage()).endsWith("token sent is wrong");
        assertEquals(List.of(), changed);
        assertEquals(1, counters.get("http_wrong_token"));
    }

    @Test
    void tokenInTheDashboardsHeaderCountsBesideAProxysPasswordAndAWrongOneIsCounted() throws IOException {
        String password = "Authorization: Basic " + Base64.getEncoder().encodeToString("lab:proxy".getBytes(StandardCharsets.US_ASCII));
        assertEquals(200, status("POST", password + "\r\nSensornet-Token: " + TOKEN + "\r\n"));
        assertEquals(403, status("POST", password + "\r\nSensornet-Token: wrong\r\n"));
        assertEquals(401, status("POST", "Cookie: sensornet=" + TOKEN + "; Sensornet-Token=" + TOKEN + "\r\n"));
        assertEquals(1, changed.size());
        assertEquals(1, counters.get("http_wrong_token"));
    }

    @Test
    void invalidRequestBodyThrowsAUsageExceptionWithTheReason() {
        assertEquals("the request needs the JSON member name",
                assertThrows(UsageException.class, () -> with(TOKEN).post("/name", "{}")).getMessage());
        assertEquals("the request must be a JSON object",
                assertThrows(UsageException.class, () -> with(TOKEN).post("/name", "[]")).getMessage());
    }

    @Test
    void repeatedWrongTokensThrottleOnlyTheAddressThatSentThem() throws IOException {
        Needs.linux("a second loopback address");
        long[] now = {0};
        WrongTokens wrong = new WrongTokens(() -> now[0]);
        InetAddress guesser = InetAddress.getByName("127.0.0.2");
        for (int i = 0; i <= WrongTokens.FREE_ATTEMPTS; i++) {
            assertEquals(0, wrong.waitNanos(guesser));
            wrong.onWrong(guesser);
        }
        assertEquals(WrongTokens.PENALTY_NANOS, wrong.waitNanos(guesser));
        assertEquals(0, wrong.waitNanos(InetAddress.getByName("127.0.0.3")));
        now[0] += WrongTokens.PENALTY_NANOS;
        assertEquals(0, wrong.waitNanos(guesser));
    }
}
