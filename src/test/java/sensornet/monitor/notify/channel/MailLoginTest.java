package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static sensornet.monitor.notify.Notices.raised;
import static sensornet.monitor.notify.Notices.settings;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import sensornet.base.Threads;
import sensornet.monitor.notify.ErrandContext;
import sensornet.monitor.notify.NotifySettings;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.Errand;

/** Counts the logins of four receivers in two options, at a stand-in on loopback that does not know the receiver "c". */
@Timeout(60)
class MailLoginTest {
    private final ServerSocket server;
    private final AtomicInteger logins = new AtomicInteger();

    MailLoginTest() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private List<Sender> receivers(String answerToLogin) {
        Threads.start("smtp", () -> {
            for (int i = 0; i < 20 && !server.isClosed(); i++) {
                try (Socket socket = server.accept()) {
                    serve(socket, answerToLogin);
                } catch (IOException e) {
                    // The client has hung up, or the test is over.
                }
            }
        });
        String url = "mailto://lab:pw@127.0.0.1:" + server.getLocalPort() + "?to=";
        return settings("one=" + url + "a@x.example,b@x.example", "two=" + url + "c@x.example,d@x.example").destinations().stream()
                .map(NotifySettings.Destination::sender).toList();
    }

    private void serve(Socket socket, String answerToLogin) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        socket.getOutputStream().write("220 ready\r\n".getBytes(US_ASCII));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            logins.addAndGet(line.startsWith("AUTH") ? 1 : 0);
            String answer = line.startsWith("EHLO") ? "250-hello\r\n250 AUTH PLAIN" : line.startsWith("AUTH") ? answerToLogin
                    : line.startsWith("RCPT TO:<c@") ? "550 unknown" : "250 ok";
            socket.getOutputStream().write((answer + "\r\n").getBytes(US_ASCII));
        }
    }

    private static List<Verdict> prove(List<Sender> receivers) {
        return receivers.stream().map(each -> each.perform(new Errand.Prove(), new ErrandContext())).map(SendResult::verdict).toList();
    }

    @Test
    void connectionChecksOfAllRecipientsShareOneLogin() {
        assertEquals(List.of(Verdict.SENT, Verdict.SENT, Verdict.REFUSED, Verdict.SENT), prove(receivers("235 ok")));
        assertEquals(1, logins.get());
    }

    @Test
    void wrongPasswordIsTriedOnceForAllAlarmsAndConnectionChecks() {
        List<Sender> receivers = receivers("535 no");
        receivers.forEach(each -> assertEquals(Verdict.REFUSED, each.send(List.of(raised("f")), "").verdict()));
        assertEquals(List.of(Verdict.REFUSED), prove(receivers).stream().distinct().toList());
        assertEquals(1, logins.get());
    }
}
