package sensornet.monitor.notify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.monitor.alarm.notice.Memo;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.DoneMark;
import sensornet.monitor.notify.delivery.PhoneAnswer;
import sensornet.monitor.notify.message.ButtonTap;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.SummaryHooks;
import sensornet.monitor.notify.message.WatchedSite;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Handles taps on a notification's buttons: acknowledges an alarm, answers a test or a status request, or marks a summary as checked. It
 * also records a tap on "Acknowledge" or "I hear it" as proof that alarms reach the phone.
 *
 * <p>A tap cannot be trusted. The push service ntfy delivers taps through a topic, to which anybody who knows its name can post, and ntfy
 * also redelivers old taps. So each tap takes effect at most once. A tap without any effect, such as a repeated or unreadable one,
 * increments the counter {@code replies_ignored}.
 */
final class TapHandler {
    private static final Logger LOG = LoggerFactory.getLogger(TapHandler.class);
    /** The minimum time between answers. They use the alarms' quota, so a channel also gets at most 12 in a burst, then two an hour. */
    private static final long ANSWER_GAP_MS = 10_000;
    private static final long ANSWER_COST_MS = 1_800_000;
    private static final int ANSWER_BURST = 12;

    private final RateLimitedLog limited = new RateLimitedLog(LOG);
    private final Logbook logbook;
    private final WatchedSite site;
    private final Supplier<SummaryHooks> summaries;
    /** The time at which each channel may send a full burst again. Each answer advances it by {@link #ANSWER_COST_MS}. */
    private final Map<String, Long> refilledAt = new HashMap<>();

    /** @param summaries supplies the summary hooks, or null while there are none */
    TapHandler(Logbook logbook, WatchedSite site, Supplier<SummaryHooks> summaries) {
        this.logbook = logbook;
        this.site = site;
        this.summaries = summaries;
    }

    /**
     * Handles one button tap. Any thread may call this.
     *
     * @throws sensornet.replication.logbook.LogbookFullException if the logbook is full; listening then fails, and the service
     *         redelivers the tap
     */
    void tapped(ChannelSpec channel, ChannelTraits traits, ButtonTap tap) {
        String by = tap.device().isEmpty() ? channel.id() : tap.device() + " (" + channel.id() + ")";
        SummaryHooks hooks = summaries.get();
        boolean handled = switch (tap.button()) {
            case ACKNOWLEDGE -> acknowledge(tap, by);
            case HEARD -> wasSent(tap.ids().get(0), State.TEST) && answer(channel, tap, "Test", () -> "The button works.");
            case STATUS -> answer(channel, tap, "Status", site::status);
            case CHECKED -> hooks != null && hooks.checked(tap.ids().get(0), by, tap.timeMs());
            case UNKNOWN -> false;
        };
        handled |= traits.hasButtons() && provesDelivery(tap) && confirm(traits.target(), tap);
        if (!handled) {
            site.count("replies_ignored");
        }
        if (!handled && tap.isFresh()) {
            limited.info(channel.id(), "Ignored a reply on " + channel.id() + ": it is about nothing open, or came too soon after another");
        }
    }

    /**
     * Returns whether the tap proves that alarms reach the phone. Acknowledging a recent alarm does, even if a colleague was faster. The
     * Status button does not, because it can be tapped on any old message.
     */
    private boolean provesDelivery(ButtonTap tap) {
        return switch (tap.button()) {
            case HEARD -> true;
            case ACKNOWLEDGE -> tap.ids().stream().anyMatch(id -> wasSent(id, State.RAISED));
            case STATUS, CHECKED, UNKNOWN -> false;
        };
    }

    private boolean confirm(String target, ButtonTap tap) {
        Optional<PhoneAnswer> answer = PhoneAnswer.ofTap(logbook, target, tap.ids().get(0), tap.timeMs());
        answer.ifPresent(first -> logbook.append("", first.edit()));
        return answer.isPresent();
    }

    private boolean wasSent(String alarm, State state) {
        return message(alarm, state).isPresent();
    }

    private Optional<Notice> message(String alarm, State state) {
        return logbook.get(Notice.KIND, new Notice(alarm, state, 0, "", "", "", null, 0, "", "").key()).flatMap(Notice::of);
    }

    /**
     * Acknowledges the tapped alarms. The acknowledged reading is the one that the button carries, or else that of the alarm's first
     * message. A replayed tap is ignored, so that it cannot restore an acknowledgement that a snooze has lifted.
     */
    private boolean acknowledge(ButtonTap tap, String by) {
        Map<String, Double> shown = new HashMap<>();
        tap.ids().stream().filter(id -> !wasSent(id, State.CLEARED) && tap.timeMs() > lastTap(id))
                .flatMap(id -> message(id, State.RAISED).stream()).forEach(first -> shown.put(first.alarm(),
                        tap.shownValue(first.alarm()).orElse(first.value() == null ? Double.NaN : first.value().doubleValue())));
        if (shown.isEmpty()) {
            return false;
        }
        List<String> acknowledged = site.acknowledge(shown, by);
        if (!acknowledged.isEmpty()) {
            logbook.append("", acknowledged.stream().map(id -> mark(id, id, tap)).toList(), outcome -> { });
        }
        return !acknowledged.isEmpty();
    }

    private boolean answer(ChannelSpec channel, ButtonTap tap, String title, Supplier<String> text) {
        String subject = title + " " + channel.id();
        if (!tap.isFresh() || tap.timeMs() < lastTap(subject) + ANSWER_GAP_MS) {
            return false;
        }
        if (!tryAcquire(channel.id(), tap.timeMs())) {
            return false;
        }
        Memo memo = Memo.brief(Notice.digest(subject + tap.timeMs()), subject, title, text.get(), channel.id());
        logbook.append("", List.of(memo.edit(), mark(subject, memo.key(), tap)), outcome -> { });
        return true;
    }

    /** Counts one answer against the channel's rate limit, or returns false if the limit is reached. */
    private synchronized boolean tryAcquire(String channel, long now) {
        long refillTime = Math.max(now, refilledAt.getOrDefault(channel, now)) + ANSWER_COST_MS;
        if (refillTime > now + ANSWER_BURST * ANSWER_COST_MS) {
            return false;
        }
        refilledAt.put(channel, refillTime);
        return true;
    }

    private static Edit mark(String subject, String about, ButtonTap tap) {
        return new DoneMark(about, Long.toString(tap.timeMs())).edit("tap " + subject);
    }

    private long lastTap(String subject) {
        return logbook.get(DoneMark.KIND, "tap " + subject).flatMap(DoneMark::of).map(DoneMark::value)
                .filter(time -> time.matches("\\d{1,18}")).map(Long::parseLong).orElse(Long.MIN_VALUE);
    }
}
