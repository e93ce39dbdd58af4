package sensornet.monitor.notify.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static sensornet.monitor.notify.Notices.cleared;
import static sensornet.monitor.notify.Notices.notice;
import static sensornet.monitor.notify.Notices.raised;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.notice.Notice.State;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendingGroup.Try;

/** Random alarms, outages, deaths and restarts. A failure names its seed. */
@Tag("long")
class DeliverySeedsTest {
    private static final ChannelSpec[] CHANNELS = {ChannelSpec.of("hook", Kind.WEBHOOK, 0), ChannelSpec.of("phone", Kind.NTFY, 0),
        ChannelSpec.of("boss", Kind.MAIL, 20_000)};

    @Test
    void randomOutagesLoseNoAlarmAndCauseDuplicatesOnlyIfAHostFailsWhileSending() {
        int copies = 0;
        for (int seed = 0; seed < Integer.getInteger("seeds", 20); seed++) {
            Story story = new Story(seed);
            try {
                story.play();
                for (ChannelSpec channel : CHANNELS) {
                    copies += story.assertGuaranteesAndCountDuplicates(channel);
                }
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertTrue(copies > 0, "no sender died at the worst moment");
    }

    private static final class Story {
        private final Random random;
        private final SendingGroup group = SendingGroup.ofThree(CHANNELS);
        private final Set<String> offline = new HashSet<>();
        private final Set<Try> unrecorded = new HashSet<>();
        private final Map<String, Notice> present = new HashMap<>();
        private final List<Notice> owed = new ArrayList<>();

        Story(int seed) {
            random = new Random(seed);
            group.service = (host, send) -> {
                send.notices().forEach(n -> assertFalse(n.state() == State.REMINDER && group.hushed.contains(n.alarm()), "A4: " + n));
                return offline.contains(host) ? SendResult.failed(SendProblem.of("down"), random.nextInt(4) == 0 ? 3_000 : 0)
                        : SendResult.SENT;
            };
        }

        void play() {
            for (int i = 1; i <= 60; i++) {
                String host = List.of("a", "b", "c", "d").get(random.nextInt(4));
                int what = random.nextInt(10);
                if (what < 6) {
                    change("s" + random.nextInt(3), i);
                } else if (what < 8) {
                    if (!offline.remove(host)) {
                        offline.add(host);
                    }
                } else if (!group.nodes.containsKey(host)) {
                    // Without data only beside another host, or the logbook would be lost.
                    group.start(host, group.logbooks.restart(host, random.nextBoolean()), CHANNELS).skewMs = random.nextInt();
                } else if (group.nodes.size() > 1) {
                    unrecorded.addAll(group.nodes.get(host).underWay);
                    group.kill(host);
                }
                group.requestMs = 1 + random.nextInt(3_000);
                group.run(random.nextInt(random.nextBoolean() ? 500 : 15_000));
            }
            offline.clear();
            group.run(3_600_000);
        }

        private void change(String sensor, int number) {
            Notice before = present.get(sensor);
            int what = random.nextInt(4);
            boolean open = before != null && before.state() != State.CLEARED;
            if (open && what == 0) {
                group.hushed.add(before.alarm());
                return;
            }
            Notice next = !open ? raised(sensor + "/" + number) : what == 1 ? notice(before.alarm(), State.REMINDER, number)
                    : cleared(before.alarm());
            present.put(sensor, next);
            if (next.state() != State.REMINDER) {
                owed.add(next);
            }
            group.hand(next);
        }

        /** Returns the number of copies. */
        int assertGuaranteesAndCountDuplicates(ChannelSpec channel) {
            Map<Notice, Try> got = new HashMap<>();
            Map<String, Notice> last = new HashMap<>();
            int copies = 0;
            Try before = null;
            for (Try request : group.tries.stream().filter(t -> t.send().channel().equals(channel)).toList()) {
                assertTrue(before == null || before.ends() <= request.at() || unrecorded.contains(before), "two hosts send at once");
                before = request;
                for (Notice notice : request.result().isSent() ? request.send().notices() : List.<Notice>of()) {
                    Try earlier = got.put(notice, request);
                    assertTrue(earlier == null || unrecorded.contains(earlier), "A3: " + notice);
                    copies += earlier == null ? 0 : 1;
                    last.put(notice.sensor(), notice);
                }
            }
            for (Notice notice : owed) {
                Try raise = got.get(raised(notice.alarm()));
                if (channel.delayMs() == 0) {
                    assertTrue(got.containsKey(notice), "A2: " + notice);
                } else if (notice.state() == State.CLEARED && (raise == null || !unrecorded.contains(raise))) {
                    assertEquals(raise != null, got.containsKey(notice), "the all-clear of an escalation: " + notice);
                }
            }
            if (channel.delayMs() == 0) {
                present.forEach((sensor, notice) -> assertEquals(notice.alarm() + (notice.state() == State.CLEARED),
                        last.get(sensor).alarm() + (last.get(sensor).state() == State.CLEARED), "the last word is the present state"));
            }
            return copies;
        }
    }
}
