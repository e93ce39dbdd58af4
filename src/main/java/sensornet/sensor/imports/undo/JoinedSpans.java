package sensornet.sensor.imports.undo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.sensor.imports.send.ImportSpan;

/** Merges many import spans into fewer spans, which still cover all the original times. */
final class JoinedSpans {
    private JoinedSpans() {
    }

    /**
     * Merges spans by closing the gaps between them. Live readings in a closed gap then count as imported, so this closes the gaps that are
     * shortest relative to their age, and never a gap that extends into the future.
     *
     * @param gaps how many past gaps stay open, across all sensors
     * @param now the current time in epoch milliseconds
     */
    static List<ImportSpan> of(List<ImportSpan> spans, int gaps, long now) {
        List<ImportSpan> apart = join(spans.stream()
                .sorted(Comparator.comparing(ImportSpan::sensor).thenComparingLong(ImportSpan::from)).toList(), Set.of());
        Comparator<Integer> byWeight = Comparator.comparingDouble(
                i -> (double) (apart.get(i).from() - apart.get(i - 1).to()) / (now - apart.get(i).from()));
        return join(apart, IntStream.range(1, apart.size())
                .filter(i -> apart.get(i).sensor().equals(apart.get(i - 1).sensor()) && apart.get(i).from() < now)
                .boxed().sorted(byWeight.reversed()).skip(gaps).map(apart::get).collect(Collectors.toSet()));
    }

    static boolean overlap(ImportSpan one, ImportSpan other) {
        return one.sensor().equals(other.sensor()) && one.from() <= other.to() && other.from() <= one.to();
    }

    static Stream<ImportSpan> without(ImportSpan span, ImportSpan gone) {
        if (!overlap(span, gone)) {
            return Stream.of(span);
        }
        ImportSpan before = new ImportSpan(span.sensor(), span.from(), gone.from() - 1);
        ImportSpan after = new ImportSpan(span.sensor(), gone.to() + 1, span.to());
        return Stream.of(before, after).filter(rest -> rest.from() <= rest.to());
    }

    /** Merges each span into the same sensor's previous span, if the two overlap or the span is in {@code afterClosedGap}. */
    private static List<ImportSpan> join(List<ImportSpan> sorted, Set<ImportSpan> afterClosedGap) {
        List<ImportSpan> joined = new ArrayList<>();
        for (ImportSpan span : sorted) {
            ImportSpan last = joined.isEmpty() ? null : joined.getLast();
            if (last != null && last.sensor().equals(span.sensor()) && (span.from() <= last.to() || afterClosedGap.contains(span))) {
                joined.set(joined.size() - 1, new ImportSpan(span.sensor(), last.from(), Math.max(last.to(), span.to())));
            } else {
                joined.add(span);
            }
        }
        return joined;
    }
}
