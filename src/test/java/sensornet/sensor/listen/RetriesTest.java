package sensornet.sensor.listen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RetriesTest {
    /** When a device closes its connection, while the group is slow. */
    private enum HangsUp { AT_ONCE, AFTER_WAITING, NEVER }

    private final List<String> rows = new ArrayList<>();
    private long now;
    private final Retries retries = new Retries(() -> now);

    /** Returns an upload with a timestamp of this host, which is later each time. */
    private Upload upload(String sensor, int value) {
        now += TimeUnit.MILLISECONDS.toNanos(1);
        byte[] payload = "DATA|%s|2026-01-01T00:00:00.%03dZ|%d||".formatted(sensor, now / 1_000_000 % 1000, value).getBytes(UTF_8);
        Upload upload = new Upload();
        upload.add(payload, 0, payload.length, false);
        return upload;
    }

    private void send(String sensor, int value, HangsUp device) {
        send(sensor, value, device, () -> { });
    }

    private void send(String sensor, int value, HangsUp device, Runnable beforeConfirmation) {
        AtomicBoolean isClosed = new AtomicBoolean(device == HangsUp.AT_ONCE);
        retries.recordOnce(upload(sensor, value), isClosed::get, ifSlow -> {
            rows.add(sensor + "=" + value);
            ifSlow.run();
            isClosed.set(device != HangsUp.NEVER);
            beforeConfirmation.run();
        });
    }

    /** Sends door=1 from another thread, and returns once that request has been taken for a retry or recorded. */
    private CompletableFuture<Void> sendMeanwhile() {
        CompletableFuture<Void> decided = new CompletableFuture<>();
        Upload upload = upload("door", 1);
        CompletableFuture<Void> result = CompletableFuture.runAsync(() -> retries.recordOnce(upload, () -> {
            decided.complete(null);
            return false;
        }, ifSlow -> {
            rows.add("door=1");
            decided.complete(null);
        }));
        decided.orTimeout(30, TimeUnit.SECONDS).join();
        return result;
    }

    @Test
    void retryAfterAMissedResponseAddsNoRowButTheNextReadingDoes() {
        send("door", 1, HangsUp.AFTER_WAITING);
        send("other", 1, HangsUp.AFTER_WAITING);
        send("door", 1, HangsUp.NEVER);
        assertThat(rows).containsExactly("door=1", "other=1");
        send("door", 1, HangsUp.NEVER);
        assertThat(rows).containsExactly("door=1", "other=1", "door=1");
    }

    @Test
    void earlyRetryWaitsForTheFirstAttempt() {
        AtomicReference<CompletableFuture<Void>> retry = new AtomicReference<>();
        send("door", 1, HangsUp.AFTER_WAITING, () -> {
            retry.set(sendMeanwhile());
            assertThat(retry.get()).isNotDone();
        });
        retry.get().join();
        assertThat(rows).containsExactly("door=1");
    }

    @Test
    void earlyRetryFailsWithTheFirstAttempt() {
        Rejection stalled = new Rejection(503, "stalled");
        AtomicReference<CompletableFuture<Void>> retry = new AtomicReference<>();
        assertThatThrownBy(() -> send("door", 1, HangsUp.AFTER_WAITING, () -> {
            retry.set(sendMeanwhile());
            throw stalled;
        })).isSameAs(stalled);
        assertThatThrownBy(retry.get()::join).cause().isSameAs(stalled);
    }

    @Test
    void uploadAfterAFailureIsRecorded() {
        assertThatThrownBy(() -> send("door", 1, HangsUp.AFTER_WAITING, () -> {
            throw new Rejection(503, "not taken");
        })).isInstanceOf(Rejection.class);
        send("door", 1, HangsUp.NEVER);
        assertThat(rows).hasSize(2);
    }

    @Test
    void equalUploadIsRecordedWhileTheFirstDeviceStillWaits() {
        send("door", 1, HangsUp.NEVER, () -> sendMeanwhile().orTimeout(30, TimeUnit.SECONDS).join());
        assertThat(rows).containsExactly("door=1", "door=1");
    }

    @Test
    void deviceThatNeverReadsAResponseLosesNoEqualReading() {
        send("door", 1, HangsUp.AT_ONCE);
        send("door", 1, HangsUp.AT_ONCE);
        assertThat(rows).containsExactly("door=1", "door=1");
    }

    @Test
    void returnToAnEarlierValueIsNoRetry() {
        send("door", 1, HangsUp.AFTER_WAITING);
        send("door", 0, HangsUp.AFTER_WAITING);
        send("door", 1, HangsUp.AFTER_WAITING);
        assertThat(rows).containsExactly("door=1", "door=0", "door=1");
    }

    @Test
    void uploadWithItsOwnTimestampIsARetryOnlyIfThatIsEqualToo() {
        for (String second : List.of("00", "01", "01")) {
            byte[] payload = ("DATA|door|2026-01-01T00:00:" + second + "Z|1||").getBytes(UTF_8);
            Upload upload = new Upload();
            upload.add(payload, 0, payload.length, true);
            AtomicBoolean isClosed = new AtomicBoolean();
            retries.recordOnce(upload, isClosed::get, ifSlow -> {
                rows.add(second);
                ifSlow.run();
                isClosed.set(true);
            });
        }
        assertThat(rows).containsExactly("00", "01");
    }

    @Test
    void equalUploadAfterALongPauseIsTheNextReading() {
        send("door", 1, HangsUp.AFTER_WAITING);
        now += TimeUnit.SECONDS.toNanos(5);
        send("door", 1, HangsUp.AFTER_WAITING);
        assertThat(rows).containsExactly("door=1", "door=1");
    }
}
