package sensornet.sensor.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sensornet.sensor.shared.ModelGroup.ModelRow;

/** Three hosts start at about the same time, and poll a device that answers one client at a time. */
@Tag("long")
class PolledModelTest {
    private static final int FAULT = 40;
    private static final int END = 250;

    private record Attempt(String host, long at) {
    }

    private static final class Site {
        final ModelGroup group;
        final long interval;
        final long duration;
        final List<Attempt> attempts = new ArrayList<>();
        final Set<String> unplugged = new HashSet<>();
        long busyUntil;
        boolean hidesOrigin;

        Site(int seed, long interval, int mostPercent) {
            group = new ModelGroup(seed);
            this.interval = interval;
            duration = 1 + interval * group.random.nextInt(mostPercent) / 100;
            String expected = group.random.nextBoolean() ? "s" : "only-the-lines-know";
            for (String id : ModelGroup.HOSTS) {
                group.at(group.random.nextInt(200), new Poller(id, this, expected)::wake);
            }
        }

        String owner() {
            return group.record.get(group.record.size() - 1).seen().host();
        }

        long longestGap() {
            List<Long> times = new ArrayList<>(group.record.stream().map(ModelRow::measured).sorted().toList());
            times.add(group.now() - duration);
            long longest = 0;
            for (int i = 1; i < times.size(); i++) {
                longest = Math.max(longest, times.get(i) - times.get(i - 1));
            }
            return longest;
        }

        Set<String> pollingAtTheEnd() {
            return attempts.stream().filter(a -> a.at > (END - 50) * interval && !unplugged.contains(a.host)).map(Attempt::host)
                    .collect(Collectors.toSet());
        }
    }

    private static final class Poller implements ModelGroup.ModelHost {
        private final String id;
        private final Site site;
        private final ModelGroup group;
        private final PollTurn turn;
        private boolean isPolling;
        private long planned = -1;

        Poller(String id, Site site, String expected) {
            this.id = id;
            this.site = site;
            group = site.group;
            turn = new PollTurn(id, expected, site.interval, 0);
            group.add(id, this);
        }

        void wake() {
            if (isPolling || !group.isAlive(id)) {
                return;
            }
            if (turn.due() <= group.now()) {
                poll(group.now());
            } else if (turn.due() != planned) {
                planned = turn.due();
                group.at(planned, this::wake);
            }
        }

        private void poll(long began) {
            isPolling = true;
            site.attempts.add(new Attempt(id, began));
            boolean answers = !site.unplugged.contains(id) && began >= site.busyUntil;
            site.busyUntil = answers ? began + site.duration : site.busyUntil;
            ModelRow row = group.measure(id, "", 0);
            group.at(began + (answers ? site.duration : 5), () -> {
                if (!answers) {
                    turn.failed(began, group.now());
                } else if (turn.polled(List.of(new PollTurn.Polled("s", row.seen().timestamp())), s -> false, began, group.now())) {
                    group.submit(row);
                }
                isPolling = false;
                wake();
            });
        }

        @Override
        public void view(List<String> members) {
            turn.pollers(members);
        }

        @Override
        public void committed(ModelRow row) {
            SeenRow seen = row.seen();
            turn.committed(site.hidesOrigin ? new SeenRow("", seen.sensor(), seen.timestamp(), seen.millis()) : seen, group.now());
            wake();
        }
    }

    @Test
    void onlyOneHostKeepsPollingInAGroupWithoutFaults() {
        for (Site site : assertPollingContinuesAfter(site -> { })) {
            assertEquals(END, site.group.record.size(), 3);
        }
    }

    @Test
    void anotherHostTakesOverWhenThePollingHostIsKilled() {
        assertPollingContinuesAfter(site -> site.group.kill(site.owner()));
    }

    @Test
    void anotherHostTakesOverWhenThePollingHostCannotReachTheDevice() {
        assertPollingContinuesAfter(site -> site.unplugged.add(site.owner()));
    }

    @Test
    void theLastHostTakesOverWhenTwoCannotReachTheDevice() {
        assertPollingContinuesAfter(site -> {
            List<String> able = new ArrayList<>(ModelGroup.HOSTS);
            able.remove(site.owner());
            site.unplugged.addAll(List.of(site.owner(), able.get(site.group.random.nextInt(2))));
        });
    }

    @Test
    void pollingContinuesThroughAPartitionAndOneHostPollsAfterTheMerge() {
        assertPollingContinuesAfter(site -> {
            site.group.cut(site.owner());
            site.group.at(site.group.now() + 50 * site.interval, site.group::heal);
        });
    }

    @Test
    void pollingKeepsItsRateWhenCommittedRowsDoNotNameTheirHost() {
        for (Site site : assertPollingContinuesAfter(site -> site.hidesOrigin = true)) {
            assertEquals(END, site.group.record.size(), 3);
        }
    }

    /** Checks the gap, and that one host is left polling. */
    private static List<Site> assertPollingContinuesAfter(Consumer<Site> fault) {
        List<Site> sites = new ArrayList<>();
        for (int seed = 0; seed < 40; seed++) {
            for (long interval : List.of(1_000L, 15_000L)) {
                Site site = new Site(seed, interval, 70);
                site.group.at(FAULT * interval + site.group.random.nextLong(interval), () -> fault.accept(site));
                site.group.runUntil(END * interval);
                String which = "seed " + seed + ", interval " + interval;
                assertTrue(site.longestGap() <= 3 * interval, which + ": a gap of " + site.longestGap());
                assertEquals(Set.of(site.owner()), site.pollingAtTheEnd(), which);
                sites.add(site);
            }
        }
        return sites;
    }
}
