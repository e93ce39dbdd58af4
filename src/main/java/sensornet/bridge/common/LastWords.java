package sensornet.bridge.common;

import sensornet.base.Threads;

/** What a bridge still sends when its process ends. A target that does not answer must not hold that up for long. */
public final class LastWords {
    private static final long LIMIT_MS = 5_000;

    private LastWords() {
    }

    /** Something to send. */
    public interface Words {
        void say() throws TargetFailure;
    }

    /** Returns when they are said, or after five seconds. What is missing then, the next bridge sends. */
    public static void say(Words words) {
        Threads.join(LIMIT_MS, Threads.start("bridge-last-words", () -> {
            try {
                words.say();
            } catch (TargetFailure e) {
                // The next bridge continues from what the target has; there is nobody left to tell.
            }
        }));
    }
}
