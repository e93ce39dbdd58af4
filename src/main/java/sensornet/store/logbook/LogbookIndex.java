package sensornet.store.logbook;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import sensornet.base.BoundedMap;
import sensornet.base.file.LiveFiles;
import sensornet.internal.past.Past;
import sensornet.logbook.LogbookEvent;
import sensornet.store.DiskFile;
import sensornet.store.file.DamageReports;
import sensornet.store.file.FileView;

/**
 * Answers questions about the past from a logbook file. Each {@link Past.Index} is made by its first question, and later ones add what
 * was appended. Nobody has to tell it that the file was repaired or replaced: it finds that out from the file. Any thread.
 */
final class LogbookIndex implements Past.Indexed {
    /** Of one index. Beyond them, each question reads the rest of the file, and decodes the kinds that it wants. */
    static final int MOST_LINES = 50_000;
    /** More than the program has. */
    private static final int MOST_INDEXES = 16;

    private record Known<T>(LineMark mark, T outline) {
    }

    /** @param end the offset up to which the lines are complete */
    private record Covered<T>(List<Known<T>> lines, long end) {
    }

    private final Path path;
    private final int mostLines;
    /** Guarded by itself. */
    private final Map<Past.Index<?>, Shelf<?>> shelves = BoundedMap.of(MOST_INDEXES);

    LogbookIndex(Path directory, int mostLines) {
        this.path = directory.resolve(LogbookFile.NAME);
        this.mostLines = mostLines;
    }

    @Override
    public <R> R ask(Function<Past, R> question) {
        try {
            return askOnce(question);
        } catch (LineMark.Gone e) {
            DamageReports.report(path);
            synchronized (shelves) {
                shelves.clear();
            }
            return askOnce(question);
        }
    }

    private <R> R askOnce(Function<Past, R> question) {
        try (FileChannel channel = LiveFiles.open(path)) {
            return question.apply(new FilePast(channel));
        } catch (NoSuchFileException e) {
            return question.apply(new NoPast());
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @SuppressWarnings("unchecked") // each shelf is put under its own index
    private <T> Shelf<T> shelf(Past.Index<T> index) {
        synchronized (shelves) {
            return (Shelf<T>) shelves.computeIfAbsent(index, key -> new Shelf<>(index, mostLines));
        }
    }

    /** What is known for one index. It has a monitor of its own, so an alarm never waits for the index of a report. */
    private static final class Shelf<T> {
        private final Past.Index<T> index;
        private final int mostLines;
        private final List<Known<T>> known = new ArrayList<>();
        /** The last line that was looked at, of any kind; null if none. It moves if a repair takes out a line before it. */
        private LineMark last;

        Shelf(Past.Index<T> index, int mostLines) {
            this.index = index;
            this.mostLines = mostLines;
        }

        /** Stops before a damaged line, since a repair may put an event in its place. */
        synchronized Covered<T> extend(FileChannel channel) throws IOException {
            DiskFile file = new FileView(channel).salvaged(); // only now, or it could end before what another question has added
            if (last != null && !last.isIn(file)) {
                known.clear();
                last = null;
            }
            LogbookLines lines = new LogbookLines(file, end(), file.size());
            while (known.size() < mostLines && lines.next() && lines.type() != LogbookLines.Type.DAMAGED
                    && lines.type() != LogbookLines.Type.TORN) {
                LineMark mark = LineMark.of(lines);
                if (isOf(index, lines)) {
                    index.outline().apply(lines.event()).ifPresent(outline -> known.add(new Known<>(mark, outline)));
                }
                last = mark;
            }
            return new Covered<>(List.copyOf(known), end());
        }

        private long end() {
            return last == null ? 0 : last.offset() + last.length();
        }
    }

    private static boolean isOf(Past.Index<?> index, LogbookLines lines) {
        return lines.type() == LogbookLines.Type.EVENT && index.kinds().contains(LineMark.kindOf(lines.text()));
    }

    /** A position is the offset of a line. */
    private final class FilePast implements Past {
        private final FileChannel channel;

        FilePast(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public <T> void each(Index<T> index, Consumer<Entry<T>> taker) {
            try {
                Covered<T> covered = shelf(index).extend(channel);
                DiskFile file = new FileView(channel).salvaged();
                covered.lines().forEach(line -> taker.accept(new Entry<>(line.outline, line.mark.offset(), () -> line.mark.event(file))));
                LogbookLines rest = new LogbookLines(file, covered.end(), file.size());
                while (rest.next()) {
                    if (rest.type() == LogbookLines.Type.DAMAGED) {
                        DamageReports.report(path);
                    } else if (isOf(index, rest)) {
                        LineMark mark = LineMark.of(rest);
                        index.outline().apply(rest.event())
                                .ifPresent(outline -> taker.accept(new Entry<>(outline, mark.offset(), () -> mark.event(file))));
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }

        @Override
        public List<LogbookEvent> last(long from, long to, Predicate<LogbookEvent> wanted, int most) {
            try {
                return LastEvents.of(new FileView(channel).salvaged(), from, to, wanted, most);
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }
    }

    /** The file is made with the first event. */
    private record NoPast() implements Past {
        @Override
        public <T> void each(Index<T> index, Consumer<Entry<T>> taker) {
            // There are none.
        }

        @Override
        public List<LogbookEvent> last(long from, long to, Predicate<LogbookEvent> wanted, int most) {
            return List.of();
        }
    }
}
