package sensornet.monitor.notify;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.channel.Sender;
import sensornet.monitor.notify.delivery.Delivery.Send;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.SensorLabel;
import sensornet.monitor.notify.message.SummaryHooks;
import sensornet.monitor.notify.message.WatchedSite;

/** One request to a notification service. {@link Notifier} runs each request on its own thread. */
final class ChannelRequest implements Errand.Context {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelRequest.class);
    private static final RateLimitedLog DEFECTS = new RateLimitedLog(LOG, 1, Duration.ofMinutes(10));
    private static final long ATTACHMENT_SECONDS = 300;
    /** The time after which a request counts as hung. It is well above the senders' own timeouts, which do not cover DNS lookups. */
    private static final long HUNG_MS = 90_000;
    private static final long HUNG_REPORT_MS = 600_000;

    final Send send;
    private final Sender sender;
    private final Shared shared;
    private Closeable connection;
    private boolean isAborted;
    /** The {@link System#nanoTime} at which the current operation began, or null while the request waits for button taps. */
    private volatile Long busySince;

    /** The dependencies that all of a notifier's requests share. */
    record Shared(WatchedSite site, Supplier<String> link, TapHandler taps, Supplier<SummaryHooks> summaries,
            Supplier<List<Notice>> unacknowledged, Supplier<String> title) {
    }

    ChannelRequest(Send send, Sender sender, Shared shared) {
        this.send = send;
        this.sender = sender;
        this.shared = shared;
        busySince = System.nanoTime();
    }

    /** @param nanos the current {@link System#nanoTime} */
    boolean isHung(long nanos) {
        Long since = busySince;
        boolean hasReport = send.errand() instanceof Errand.Tell tell && !tell.memo().attachment().isEmpty();
        return since != null && (nanos - since) / 1_000_000 > (hasReport ? HUNG_REPORT_MS : HUNG_MS);
    }

    /** Suspends hang detection while listening for button taps, because the open stream has its own timeout. */
    private void idleIfListening() {
        if (send.errand() instanceof Errand.Listen) {
            busySince = null;
        }
    }

    SendResult run() {
        try {
            if (send.errand() != null && !(send.errand() instanceof Errand.Repeat)) {
                return sender.perform(send.errand(), this);
            }
            if (sender.traits().isReadByPeople()) {
                return sender.tell(Stream.concat(send.notices().stream(), send.stillOpen().stream()).toList(), this);
            }
            SendResult result = sender.send(send.notices(), link());
            // The reminder switches a siren back on after a past alarm's all-clear. If the reminder fails, both messages are retried.
            return result.isSent() && !send.stillOpen().isEmpty() ? sender.send(send.stillOpen().subList(0, 1), link()) : result;
        } catch (RuntimeException e) {
            // The exception's message may contain the secret URL.
            DEFECTS.warnRedacted("request", "Internal error in a request to " + send.channel().id(), e);
            return SendResult.failed("internal error, " + e.getClass().getSimpleName());
        }
    }

    @Override
    public String group() {
        return shared.site.group();
    }

    @Override
    public String title() {
        return shared.title.get();
    }

    @Override
    public String link() {
        return shared.link.get();
    }

    @Override
    public SensorLabel label(String sensor, String host) {
        return sensor.isEmpty() ? new SensorLabel(host, "") : shared.site.label(sensor);
    }

    @Override
    public Map<String, SensorLabel> ringing() {
        Map<String, SensorLabel> labels = new LinkedHashMap<>();
        shared.unacknowledged.get().forEach(notice -> labels.put(notice.alarm(), label(notice.sensor(), notice.host())));
        return labels;
    }

    @Override
    public List<String> lastValues() {
        return shared.site.lastValues();
    }

    @Override
    public Optional<SummaryHooks.Attachment> attachment(Memo memo) {
        SummaryHooks hooks = shared.summaries.get();
        if (hooks == null || memo.attachment().isEmpty()) {
            return Optional.empty();
        }
        CompletableFuture<SummaryHooks.Attachment> made = new CompletableFuture<>();
        Threads.start("notify-attachment", () -> {
            try {
                made.complete(hooks.attachment(memo.attachment()));
            } catch (IOException | RuntimeException e) {
                LOG.warn("A mail to {} goes without its report: {}", send.channel().id(), e.toString(), e);
                made.complete(null);
            }
        });
        return Optional.ofNullable(made.completeOnTimeout(null, ATTACHMENT_SECONDS, TimeUnit.SECONDS).join());
    }

    @Override
    public void tapped(ButtonTap tap) {
        busySince = System.nanoTime();
        shared.taps.tapped(send.channel(), sender.traits(), tap);
        idleIfListening();
    }

    @Override
    public synchronized void closeOnAbort(Closeable open) {
        connection = open;
        idleIfListening();
        if (isAborted) {
            abort();
        }
    }

    synchronized boolean isAborted() {
        return isAborted;
    }

    synchronized void abort() {
        isAborted = true;
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (IOException e) {
            // Nothing more can be done to close the connection.
        }
    }
}
