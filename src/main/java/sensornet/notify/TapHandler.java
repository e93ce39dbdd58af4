package sensornet.notify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.base.RateLimitedLog;
import sensornet.internal.message.ButtonTap;
import sensornet.internal.message.ChannelTraits;
import sensornet.internal.message.Memo;
import sensornet.internal.message.SummaryHooks;
import sensornet.internal.message.WatchedSite;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.notify.delivery.DoneMark;
import sensornet.notify.delivery.PhoneAnswer;

/**
 * Acts when somebody taps a button of a message on their phone. This class then acknowledges an alarm, answers a test or a request for the
 * status, or marks a summary as checked. It also records that the phone is heard.
 *
 * <p>A tap cannot be trusted. The push service ntfy delivers taps through a topic, a named mailbox to which anybody who knows the name can
 * post, and ntfy also delivers old taps again. So each tap takes effect at most once. A tap that is repeated, is unreadable or concerns
 * nothing open is ignored, and adds one to the counter {@code replies_ignored}.
 */
final class TapHandler {
    private static final Logger LOG = LoggerFactory.getLogger(TapHandler.class);
    /** Answers use the quota of alarms: they are this far apart, and after a dozen there is one more each half hour. */
    private static final long ANSWER_GAP_MS = 10_000;
    private static final long ANSWER_COST_MS = 1_800_000;
    private static final int ANSWER_BURST = 12;

    private final RateLimitedLog limited = new RateLimitedLog(LOG);
    private final Logbook logbook;
    private final WatchedSite site;
    private final Supplier<SummaryHooks> summaries;
    /** By channel: the time at which it may have a whole burst again. Each answer moves it ahead by {@link #ANSWER_COST_MS}. */
    private final Map<String, Long> paidAt = new HashMap<>();

    /** @param summaries may give null */
    TapHandler(Logbook logbook, WatchedSite site, Supplier<SummaryHooks> summaries) {
        this.logbook = logbook;
        this.site = site;
        this.summaries = summaries;
    }

    /**
     * Any thread.
     *
     * @throws sensornet.logbook.LogbookFullException the errand then fails, and the service gives the tap again
     */
    void tapped(ChannelSpec channel, ChannelTraits traits, ButtonTap tap) {
        String by = tap.device().isEmpty() ? channel.id() : tap.device() + " (" + channel.id() + ")";
        SummaryHooks hooks = summaries.get();
        boolean isOfTest = !tap.ids().isEmpty() && wasSent(tap.ids().get(0), State.TEST);
        boolean taken = switch (tap.button()) {
            // The test of a host before 0.9.0 has Acknowledge.
            case ACKNOWLEDGE -> isOfTest ? answerTest(channel, tap) : acknowledge(tap, by);
            case HEARD -> isOfTest && answerTest(channel, tap);
            case STATUS -> answer(channel, tap, "Status", site::status);
            case CHECKED -> hooks != null && hooks.checked(tap.ids().get(0), by, tap.timeMs());
            case UNKNOWN -> false;
        };
        taken |= traits.hasButtons() && showsThatItIsHeard(tap, isOfTest) && confirm(traits.target(), tap);
        if (!taken) {
            site.count("replies_ignored");
        }
        if (!taken && tap.isFresh()) {
            limited.info(channel.id(), "Ignored a reply on " + channel.id() + ": it is about nothing open, or came too soon after another");
        }
    }

    /** Any old message has Status. A tap on a recent alarm counts, also if a colleague was faster. */
    private boolean showsThatItIsHeard(ButtonTap tap, boolean isOfTest) {
        return switch (tap.button()) {
            case HEARD -> true;
            case ACKNOWLEDGE -> isOfTest || tap.ids().stream().anyMatch(id -> wasSent(id, State.RAISED));
            case STATUS, CHECKED, UNKNOWN -> false;
        };
    }

    private boolean confirm(String target, ButtonTap tap) {
        Optional<PhoneAnswer> answer = PhoneAnswer.ofTap(logbook, target, tap.ids().get(0), tap.timeMs());
        answer.ifPresent(first -> logbook.append("", first.edit()));
        return answer.isPresent();
    }

    private boolean answerTest(ChannelSpec channel, ButtonTap tap) {
        return answer(channel, tap, "Test", () -> "The button works.");
    }

    private boolean wasSent(String alarm, State state) {
        return message(alarm, state).isPresent();
    }

    private Optional<Notice> message(String alarm, State state) {
        return logbook.get(Notice.KIND, new Notice(alarm, state, 0, "", "", "", null, 0, "", "").key()).flatMap(Notice::of);
    }

    /**
     * A button that gives no value covers that of the alarm's first message. A snooze may have lifted the acknowledgement, and a replay of
     * the old tap must not bring it back.
     */
    private boolean acknowledge(ButtonTap tap, String by) {
        Map<String, Double> shown = new HashMap<>();
        tap.ids().stream().filter(id -> !wasSent(id, State.CLEARED) && tap.timeMs() > lastTap(id))
                .flatMap(id -> message(id, State.RAISED).stream()).forEach(first -> shown.put(first.alarm(),
                        tap.shown(first.alarm()).orElse(first.value() == null ? Double.NaN : first.value().doubleValue())));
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
        if (!tryToPay(channel.id(), tap.timeMs())) {
            return false;
        }
        Memo memo = Memo.brief(Notice.digest(subject + tap.timeMs()), subject, title, text.get(), channel.id());
        logbook.append("", List.of(memo.edit(), mark(subject, memo.key(), tap)), outcome -> { });
        return true;
    }

    /** Counts one more answer against the limit of the channel; false if that is used up. */
    private synchronized boolean tryToPay(String channel, long now) {
        long paid = Math.max(now, paidAt.getOrDefault(channel, now)) + ANSWER_COST_MS;
        if (paid > now + ANSWER_BURST * ANSWER_COST_MS) {
            return false;
        }
        paidAt.put(channel, paid);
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
