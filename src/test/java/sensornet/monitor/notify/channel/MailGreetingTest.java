package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static sensornet.monitor.notify.Notices.sender;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.base.Threads;
import sensornet.monitor.notify.ErrandContext;
import sensornet.monitor.notify.delivery.SendProblem.Reason;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;

/** Greets a stand-in on loopback, because the real server in {@code RealServersIT} accepts every greeting. */
@Timeout(60)
class MailGreetingTest {
    private static final String REFUSED = "550 5.7.1 Bad HELO";

    private final List<String> commands = new CopyOnWriteArrayList<>();

    /** Checks the connection to a server that gives these replies, and then hangs up. */
    private SendResult check(String host, String... replies) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral(host))) {
            Threads.start("smtp", () -> serve(server, replies));
            return sender("mailto://" + host + ":" + server.getLocalPort() + "?from=lab@example.org")
                    .perform(new Errand.Prove(), new ErrandContext());
        }
    }

    private void serve(ServerSocket server, String... replies) {
        try (Socket socket = server.accept()) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            for (String reply : replies) {
                socket.getOutputStream().write((reply + "\r\n").getBytes(US_ASCII));
                commands.add(in.readLine());
            }
        } catch (IOException e) {
            // The client has hung up.
        }
    }

    @Test
    void greetingOverIpv6HasTheIpv6Tag() throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "loopback has no IPv6 address");
        assertEquals(SendResult.SENT, check("[::1]", "220 ready", "250 ok", "250 ok", "250 ok"));
        assertEquals("EHLO [IPv6:0:0:0:0:0:0:0:1]", commands.getFirst());
    }

    @Test
    void refusedGreetingIsReportedWhetherOrNotTheServerHangsUp() throws IOException {
        SendResult expected = SendResult.refused("SMTP 550, the server refuses the greeting [127.0.0.1]: 5.7.1 Bad HELO;"
                + " set helo= in the URL to a name that the server accepts");
        assertEquals(expected, check("127.0.0.1", "220 ready", REFUSED, REFUSED));
        assertEquals(expected, check("127.0.0.1", "220 ready", REFUSED));
    }

    @Test
    void deferredGreetingIsRetried() throws IOException {
        SendResult result = check("127.0.0.1", "220 ready", "450 later", "450 later");
        assertEquals(SendResult.Verdict.FAILED, result.verdict());
        assertEquals(Reason.DEFERRED, result.problem().reason());
    }

    @Test
    void refusalBeforeTheGreetingIsQuoted() throws IOException {
        assertEquals(SendResult.refused("SMTP 554, the server refuses the connection: no service"), check("127.0.0.1", "554 no service"));
    }

    @Test
    void laterFailureAtAServerThatKnowsOnlyHeloIsNotBlamedOnTheGreeting() throws IOException {
        assertThat(check("127.0.0.1", "220 ready", "502 unknown", "250 ok", "550 no").problem().text()).isEqualTo("SMTP 550");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a%0D%0ARSET", "a%20b", "k%C3%BChl.example", "::1", "[::1]", "[lab]", "%3Ca%3E"})
    void heloThatIsNeitherAHostNameNorAnAddressLiteralIsRejected(String helo) {
        assertThatIllegalArgumentException().isThrownBy(() -> sender("mailto://127.0.0.1:1?from=lab@example.org&helo=" + helo))
                .withMessageMatching(".*(helo= must be|control character).*");
    }
}
