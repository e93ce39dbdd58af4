package sensornet.monitor.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.notify.Notices.raised;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.channel.Sender;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;
import sensornet.process.Await;
import sensornet.replication.logbook.MemoryLogbooks;

/** Tests that an alarm is still sent after one of the notifier's threads throws or hangs. */
@Tag("long")
class NotifierRecoveryTest {
    private final MemoryLogbooks logbooks = new MemoryLogbooks(System::currentTimeMillis);
    private final MockSender sender = new MockSender();

    @Test
    void pendingAlarmIsSentWithoutANewEventAfterTheNotifierThreadThrows() {
        AtomicBoolean hasThrown = new AtomicBoolean();
        try (Notifier notifier = notifierWithPendingAlarm()) {
            notifier.sendOnlyIf(() -> {
                if (!hasThrown.getAndSet(true)) {
                    throw new IllegalStateException("broken");
                }
                return true;
            });
            notifier.start();
            assertAlarmIsSent();
        }
    }

    @Test
    void senderThatThrowsIsRetriedAndItsSecretStaysOutOfTheLogbook() {
        sender.onFirstRequest = request -> {
            throw new IllegalArgumentException("invalid token s3cret");
        };
        try (Notifier notifier = notifierWithPendingAlarm()) {
            notifier.start();
            assertAlarmIsSent();
        }
        assertThat(logbookHistory()).contains("internal error, IllegalArgumentException").doesNotContain("s3cret");
    }

    @Test
    void hungRequestIsAbortedAndItsAlarmIsRetried() throws ReflectiveOperationException {
        CompletableFuture<Errand.Context> hung = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        AtomicBoolean isConnectionClosed = new AtomicBoolean();
        sender.onFirstRequest = request -> {
            request.closeOnAbort(() -> isConnectionClosed.set(true));
            hung.complete(request);
            released.join(); // Like a DNS lookup, this call ignores interrupts.
        };
        try (Notifier notifier = notifierWithPendingAlarm()) {
            notifier.start();
            Await.until("the first request hangs", hung::isDone);
            backdate(hung.join(), Duration.ofMinutes(2));
            notifier.makesProgress(); // In a peer, the periodic self-check makes this call.
            assertAlarmIsSent();
            assertThat(isConnectionClosed).isTrue();
            assertThat(logbookHistory()).contains("the request hangs");
        } finally {
            released.complete(null);
        }
    }

    /** Makes the request look older. The notifier uses the system clock, so the test would otherwise have to wait for 90 seconds. */
    private static void backdate(Errand.Context request, Duration age) throws ReflectiveOperationException {
        Field busySince = ChannelRequest.class.getDeclaredField("busySince");
        busySince.setAccessible(true);
        busySince.set(request, System.nanoTime() - age.toNanos());
    }

    private Notifier notifierWithPendingAlarm() {
        logbooks.view("a");
        logbooks.host("a").append("", raised("freezer").edit());
        logbooks.settle();
        NotifySettings.Destination phone = new NotifySettings.Destination(ChannelSpec.of("phone", sender.kind(), 0), sender);
        return new Notifier(new NotifySettings(List.of(phone)), logbooks.host("a"), alarm -> false, () -> "", () -> true, new MockSite());
    }

    private void assertAlarmIsSent() {
        Await.until("the alarm is sent", () -> !sender.sent.isEmpty());
        assertThat(sender.sent).containsExactly("freezer raised");
    }

    private String logbookHistory() {
        StringBuilder text = new StringBuilder();
        logbooks.host("a").history(event -> {
            text.append(event).append('\n');
            return true;
        });
        return text.toString();
    }

    private static final class MockSender implements Sender {
        final List<String> sent = new CopyOnWriteArrayList<>();
        Consumer<Errand.Context> onFirstRequest = request -> { };
        private final AtomicBoolean isFirstRequest = new AtomicBoolean(true);

        @Override
        public ChannelSpec.Kind kind() {
            return ChannelSpec.Kind.NTFY;
        }

        @Override
        public String destination() {
            return "mock";
        }

        @Override
        public SendResult tell(List<Notice> notices, Errand.Context request) {
            if (isFirstRequest.getAndSet(false)) {
                onFirstRequest.accept(request);
            }
            return send(notices, request.link());
        }

        @Override
        public SendResult send(List<Notice> notices, String link) {
            notices.forEach(notice -> sent.add(notice.text()));
            return SendResult.SENT;
        }
    }
}
