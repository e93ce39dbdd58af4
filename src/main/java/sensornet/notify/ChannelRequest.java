package sensornet.notify;

import java.io.Closeable;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.alarm.Notice;
import sensornet.base.Threads;
import sensornet.internal.message.ButtonTap;
import sensornet.internal.message.Errand;
import sensornet.internal.message.Memo;
import sensornet.internal.message.SensorLabel;
import sensornet.internal.message.SummaryHooks;
import sensornet.notify.channel.Sender;
import sensornet.notify.delivery.Delivery.Send;
import sensornet.notify.delivery.SendResult;

/** One request of a {@link Notifier}, on a thread of its own. */
final class ChannelRequest implements Errand.Context {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelRequest.class);
    private static final long ATTACHMENT_SECONDS = 300;
    /** Well beyond the senders' own time limits, which do not cover everything: the lookup of a name has none. */
    private static final long HUNG_MS = 90_000;
    private static final long HUNG_REPORT_MS = 600_000;

    final Send send;
    private final Sender sender;
    private final Surroundings around;
    private Closeable connection;
    private boolean isAborted;
    /** Since when it does something that has to end, in {@link System#nanoTime}; null while it waits for taps. */
    private volatile Long busySince;

    /** What all requests of a notifier share. */
    record Surroundings(String group, Supplier<String> link, TapHandler taps, Supplier<SummaryHooks> summaries,
            Function<String, SensorLabel> labels, Supplier<List<Notice>> ringing, Supplier<List<String>> lastValues,
            Supplier<String> title) {
    }

    ChannelRequest(Send send, Sender sender, Surroundings around) {
        this.send = send;
        this.sender = sender;
        this.around = around;
        busySince = System.nanoTime();
    }

    /** @param nanos as {@link System#nanoTime} */
    boolean hangs(long nanos) {
        Long since = busySince;
        boolean hasReport = send.errand() instanceof Errand.Tell tell && !tell.memo().attachment().isEmpty();
        return since != null && (nanos - since) / 1_000_000 > (hasReport ? HUNG_REPORT_MS : HUNG_MS);
    }

    /** An open stream has a time limit of its own. */
    private void restIfListening() {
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
            // If the reminder fails, both come again: a siren must not stay off.
            return result.isSent() && !send.stillOpen().isEmpty() ? sender.send(send.stillOpen().subList(0, 1), link()) : result;
        } catch (RuntimeException e) {
            return SendResult.failed("internal error, " + e.getClass().getSimpleName()); // its message may quote the URL
        }
    }

    @Override
    public String group() {
        return around.group;
    }

    @Override
    public String title() {
        return around.title.get();
    }

    @Override
    public String link() {
        return around.link.get();
    }

    @Override
    public SensorLabel label(String sensor, String host) {
        return sensor.isEmpty() ? new SensorLabel(host, "") : around.labels.apply(sensor);
    }

    @Override
    public Map<String, SensorLabel> ringing() {
        Map<String, SensorLabel> ringing = new LinkedHashMap<>();
        around.ringing.get().forEach(notice -> ringing.put(notice.alarm(), label(notice.sensor(), notice.host())));
        return ringing;
    }

    @Override
    public List<String> lastValues() {
        return around.lastValues.get();
    }

    @Override
    public Optional<SummaryHooks.Attachment> attachment(Memo memo) {
        SummaryHooks hooks = around.summaries.get();
        if (hooks == null || memo.attachment().isEmpty()) {
            return Optional.empty();
        }
        CompletableFuture<SummaryHooks.Attachment> made = new CompletableFuture<>();
        Threads.start("notify-attachment", () -> {
            try {
                made.complete(hooks.attachment(memo.attachment()));
            } catch (IOException | RuntimeException e) {
                LOG.warn("A mail to {} goes without its report: {}", send.channel().id(), e.toString());
                made.complete(null);
            }
        });
        return Optional.ofNullable(made.completeOnTimeout(null, ATTACHMENT_SECONDS, TimeUnit.SECONDS).join());
    }

    @Override
    public void tapped(ButtonTap tap) {
        busySince = System.nanoTime();
        around.taps.tapped(send.channel(), sender.traits(), tap);
        restIfListening();
    }

    @Override
    public synchronized void closeOnAbort(Closeable open) {
        connection = open;
        restIfListening();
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
            // It is closed as far as possible.
        }
    }
}
