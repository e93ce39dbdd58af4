package sensornet.sim;

import java.util.stream.Stream;

/** The protocol runs that {@link EveryFaultTest} interrupts. Each has the peers A, B and C, and begins with nine rows. */
enum FaultStory {
    /** The leader and a member each submit two readings. */
    COMMIT {
        @Override
        void begin(ScenarioGroup group) {
            group.withNineRows("A", "B", "C");
            group.feed("A", 2);
            group.feed("C", 2);
        }

        @Override
        boolean isComplete(ScenarioGroup group) {
            return agreeOn(group, 13, "A", "B", "C");
        }
    },
    /** The leader is killed while a member's readings are in flight. */
    FAILOVER {
        @Override
        void begin(ScenarioGroup group) {
            group.withNineRows("A", "B", "C");
            group.feed("C", 2);
            group.awaitJournal(11, "A");
            group.crash("A");
        }

        @Override
        boolean isComplete(ScenarioGroup group) {
            return agreeOn(group, 11, "B", "C");
        }
    },
    /** A new peer that already has readings of its own fetches the history. */
    JOIN {
        @Override
        void begin(ScenarioGroup group) {
            group.withNineRows("A", "B");
            group.start("C");
            group.feed("C", 2);
        }

        @Override
        boolean isComplete(ScenarioGroup group) {
            return agreeOn(group, 11, "A", "B", "C");
        }
    },
    /** A partition heals after both sides have written different readings to their journals. */
    MERGE {
        @Override
        void begin(ScenarioGroup group) {
            group.withNineRows("A", "B", "C");
            group.isolate("A");
            group.feed("A", 4);
            group.awaitView("B", "C");
            group.feed("C", 2);
            group.run(PAST_ALL_TIMEOUTS_MS);
            group.heal();
        }

        @Override
        boolean isComplete(ScenarioGroup group) {
            return agreeOn(group, 15, "A", "B", "C");
        }
    };

    /** Within this time, the peers of a scenario detect a silent peer and form a view without it. */
    static final long PAST_ALL_TIMEOUTS_MS = 3_000;

    /** Prepares the group and triggers the story, whose first step is the group's next message or disk write. */
    abstract void begin(ScenarioGroup group);

    /** Returns whether a run without faults has reached its end. */
    abstract boolean isComplete(ScenarioGroup group);

    private static boolean agreeOn(ScenarioGroup group, int rows, String... members) {
        return group.inView(members) && Stream.of(members).allMatch(member -> group.delivered(member) == rows);
    }
}
