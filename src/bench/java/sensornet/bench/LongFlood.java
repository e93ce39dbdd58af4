package sensornet.bench;

import java.util.List;

/** A flood that lasts: does the stream ever stand still, does memory grow? */
final class LongFlood {
    private static final int PEERS = 3;
    private static final int LIMIT_SECONDS = 180;

    private LongFlood() {
    }

    static void run(Results results, Scale scale) throws Exception {
        List<MadeReadings.Input> inputs = MixedReadings.files(Bench.dir, PEERS, scale.floodLines());
        for (String heap : List.of(Bench.HEAP, "-Xmx128m")) {
            run(results, scale, inputs, heap);
        }
    }

    private static void run(Results results, Scale scale, List<MadeReadings.Input> inputs, String heap) throws Exception {
        try (Group group = Group.started(Contender.OURS, PEERS, heap)) {
            Flood flood = Flood.run(group, inputs, scale.longFloodTimes(), LIMIT_SECONDS);
            String s = "flood";
            String row = "ours " + heap;
            results.put(s, row, "rows", "", flood.rows);
            results.put(s, row, "warm", "/s", flood.warmRate);
            results.put(s, row, "stand-still", "ms", flood.progress.longestStillMs);
            results.put(s, row, "stand-still, warm", "ms", flood.progress.longestWarmStillMs);
            results.put(s, row, "blind, max", "ms", flood.progress.longestBlindMs);
            results.put(s, row, "rss 1st half", "MiB", flood.progress.firstHalfRssMiB);
            results.put(s, row, "rss 2nd half", "MiB", flood.progress.secondHalfRssMiB);
            results.put(s, row, "others' load", "%", flood.progress.otherLoadPercent);
            Bench.say("flood %s of %,d rows: %,.0f/s, stand-still %.0f ms, RSS %.0f then %.0f MiB", heap, flood.rows,
                    flood.warmRate, flood.progress.longestStillMs, flood.progress.firstHalfRssMiB,
                    flood.progress.secondHalfRssMiB);
        }
    }
}
