package sensornet.replication.wire;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.model.Entries;
import sensornet.model.Identity;
import sensornet.model.Member;
import sensornet.model.ViewId;

/** Draws the messages of one connection. Views and identities repeat, and the text of one identity is often the start of another. */
final class RandomMessages {
    private static final List<String> IDS = List.of("a", "ab", "b", "peer-2", "x".repeat(64));
    private static final List<String> PAYLOADS = List.of(Samples.ONE, Samples.TWO, Samples.SHORTEST, Samples.LONGEST,
            Samples.ONE + "|battery_v=2.9", Samples.TWO + "|a=1|b=2|c=3|d=4|e=5");
    private static final List<Message> OTHERS = Stream.concat(Samples.golden().values().stream(), Samples.edges().stream())
            .filter(message -> Codec.encode(message).length < 2_000).toList();

    private final Random random;
    private ViewId context = ViewId.NONE;
    private ViewId stamp = Samples.V7;

    RandomMessages(Random random) {
        this.random = random;
    }

    Message next() {
        return switch (random.nextInt(6)) {
            case 0 -> pick(OTHERS);
            case 1 -> new Message.Welcome(new Member(identity(), "127.0.0.1", 5001));
            case 2 -> new Message.SequencerRequest(context, entries().run(), false);
            default -> fetchedEntries();
        };
    }

    Message.FetchedEntries fetchedEntries() {
        if (random.nextInt(5) == 0) {
            context = view();
        }
        if (random.nextInt(5) == 0) {
            stamp = view();
        }
        return new Message.FetchedEntries(context, stamp, entries());
    }

    private Entries entries() {
        String[] payloads = IntStream.rangeClosed(0, random.nextInt(3)).mapToObj(i -> pick(PAYLOADS)).toArray(String[]::new);
        return new Entries(number(), Samples.run(identity(), number(), payloads));
    }

    private ViewId view() {
        return new ViewId(1 + random.nextInt(3), identity());
    }

    private Identity identity() {
        long incarnation = random.nextInt(4) == 0 ? random.nextLong() : 0x1111_1111_1111_1111L >>> 4 * random.nextInt(16);
        return new Identity(pick(IDS), incarnation);
    }

    private long number() {
        return 1 + (random.nextLong(Grammar.MAX_NUMBER) >> random.nextInt(60));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
