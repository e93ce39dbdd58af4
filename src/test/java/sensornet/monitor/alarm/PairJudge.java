package sensornet.monitor.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sensornet.base.text.DurationText;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Alarm;

/**
 * Knows only the six rules for pairs in the manual. It is told what happens to the probes, and says which messages and roles must follow.
 */
final class PairJudge {
    private static final String THAW = "thaw";

    private final Map<String, String> roles = new TreeMap<>();
    /** The probes whose last value was warm. */
    private final Set<String> warm = new HashSet<>();
    /** The open alarms and the acknowledged ones among them. Each is named for the thaw, a probe or a host. */
    private final Set<String> open = new HashSet<>();
    private final Set<String> acknowledged = new HashSet<>();
    /** By stopped probe, the alarm through which it rings. */
    private final Map<String, String> ringsThrough = new TreeMap<>();
    private final List<String> expected = new ArrayList<>();
    /** Whether a second probe has got warm since the last message. An acknowledgement does not cover that. */
    private boolean isSecondUntold;
    private long thawBegan;
    private long lastCooled;
    private boolean hasGivenUpWarm;

    String role(String probe) {
        return roles.get(probe);
    }

    boolean anyLives() {
        return roles.containsValue("living");
    }

    /** Empty if no probe that counts is warm. */
    OptionalLong thawBegan() {
        return isThawing() ? OptionalLong.of(thawBegan) : OptionalLong.empty();
    }

    private boolean isThawing() {
        return warm.stream().anyMatch(probe -> List.of("living", "silent").contains(role(probe)));
    }

    void reports(String probe, boolean isWarm, long now) {
        if (isWarm && !warm.contains(probe)) {
            isSecondUntold = acknowledged.contains(THAW) || warm.stream().anyMatch(other -> role(other).equals("living"));
        }
        if (isWarm) {
            thawBegan = isThawing() ? thawBegan : now;
            warm.add(probe);
        } else if (warm.remove(probe)) {
            lastCooled = now;
        }
        roles.put(probe, "living");
        end(ringsThrough.remove(probe), "end");
    }

    /** @param alarm the probe itself, or its host if that has died */
    void stops(String probe, String alarm) {
        roles.put(probe, "silent");
        ringsThrough.put(probe, alarm);
        ring(alarm);
    }

    void acknowledges(String alarm) {
        acknowledged.add(alarm);
    }

    /** It was replaced, or its host was retired. */
    void leaves(String probe) {
        giveUp(probe, "gone");
        end(ringsThrough.remove(probe), "end");
    }

    private void giveUp(String probe, String role) {
        hasGivenUpWarm |= warm.remove(probe);
        roles.put(probe, role);
        end(probe, "end");
    }

    private void ring(String alarm) {
        if (open.add(alarm)) {
            expected.add(alarm + ": ring");
        }
    }

    private void end(String alarm, String how) {
        acknowledged.remove(alarm);
        if (open.remove(alarm)) {
            expected.add(alarm + ": " + how);
        }
    }

    /**
     * Each side of a cut has judged by what it knew, so the rules do not say which messages came. Once the hosts have met, the right alarms
     * must be open again, and the week goes on from there. Call it after the next reminder.
     */
    void sidesHaveMet(List<AlarmBoard.Open> shown) {
        if (isThawing()) {
            open.add(THAW);
        } else if (anyLives()) {
            open.remove(THAW);
        }
        acknowledged.remove(THAW);
        shown.stream().filter(one -> one.acknowledgement() != null).forEach(one -> acknowledged.add(alarm(one.alarm().source())));
        assertEquals(open, shown.stream().map(one -> alarm(one.alarm().source())).collect(Collectors.toSet()), shown::toString);
        isSecondUntold = false;
    }

    /** Call it when all delays have passed. */
    void assertMessagesAndRoles(List<Notice> received, Map<String, String> shownRoles, String story) {
        ringsThrough.forEach((probe, alarm) -> {
            if (acknowledged.contains(alarm) && anyLives()) {
                giveUp(probe, "lost");
            }
        });
        isSecondUntold &= warm.size() > 1;
        if (isSecondUntold && acknowledged.contains(THAW)) {
            end(THAW, "no all-clear");
        }
        if (isThawing()) {
            ring(THAW);
        } else if (anyLives()) {
            end(THAW, hasGivenUpWarm ? "no all-clear" : "all-clear");
        }
        List<Notice> messages = received.stream().filter(message -> message.state() != Notice.State.REMINDER).toList();
        String context = story + messages.stream().map(message -> "\n" + message.text()).toList();
        assertEquals(expected.stream().sorted().toList(), messages.stream().map(PairJudge::kind).sorted().toList(), context);
        assertEquals(roles, shownRoles, context);
        messages.forEach(message -> assertWording(message, context));
        isSecondUntold &= received.stream().noneMatch(message -> kind(message).startsWith(THAW));
        expected.clear();
        hasGivenUpWarm = false;
    }

    private void assertWording(Notice message, String context) {
        String text = message.text();
        long counting = roles.values().stream().filter(List.of("living", "silent")::contains).count();
        if (kind(message).equals("thaw: ring")) {
            assertEquals(thawBegan, message.since(), context);
            assertEquals(counting > 1, text.contains("; its probe "), context);
        } else if (kind(message).equals("thaw: all-clear")) {
            assertTrue(text.contains(" after " + DurationText.words(lastCooled - thawBegan) + " above "), context);
        } else if (message.state() == Notice.State.RAISED) {
            assertEquals(anyLives(), message.host().isEmpty() ? text.contains("still watches") : !text.contains("unwatched"), context);
        }
    }

    static String alarm(Alarm.Source source) {
        return alarm(source.rule(), source.sensor(), source.host());
    }

    private static String alarm(String rule, String sensor, String host) {
        return rule.contains(" above ") ? THAW : sensor + host;
    }

    private static String kind(Notice message) {
        String alarm = alarm(message.rule(), message.sensor(), message.host());
        if (message.state() == Notice.State.RAISED) {
            return alarm + ": ring";
        }
        String ofThaw = message.unresolved() ? ": no all-clear" : ": all-clear";
        return alarm + (alarm.equals(THAW) ? ofThaw : ": end");
    }
}
