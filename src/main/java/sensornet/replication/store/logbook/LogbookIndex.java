package sensornet.replication.store.logbook;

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
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Past;
import sensornet.replication.store.disk.DamageReports;
import sensornet.replication.store.disk.DiskFile;
import sensornet.replication.store.disk.FileView;

/**
 * Answers queries about past events from a logbook file. Each {@link Past.Index} is built on its first query, and later queries add the
 * newly appended lines, instead of parsing years of events again. A repaired or replaced file is detected. Thread-safe.
 */
final class LogbookIndex implements Past.Indexed {
    /** The maximum number of lines cached per index. Beyond it, each query scans the rest of the file for the kinds that it needs. */
    static final int MAX_LINES = 50_000;
    /** The maximum number of cached indexes, which is more than the program defines. */
    private static final int MAX_INDEXES = 16;

    private record CachedLine<T>(LineMark mark, T outline) {
    }

    /** @param end the file offset up to which all matching lines are listed */
    private record Covered<T>(List<CachedLine<T>> lines, long end) {
    }

    private final Path path;
    private final int maxLines;
    /** The cache of each index. Synchronize on this map to access it. */
    private final Map<Past.Index<?>, IndexCache<?>> caches = BoundedMap.of(MAX_INDEXES);

    LogbookIndex(Path directory, int maxLines) {
        this.path = directory.resolve(LogbookFile.NAME);
        this.maxLines = maxLines;
    }

    @Override
    public <R> R ask(Function<Past, R> question) {
        try {
            return askOnce(question);
        } catch (LineMark.Gone e) {
            DamageReports.report(path);
            synchronized (caches) {
                caches.clear();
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

    @SuppressWarnings("unchecked") // Each value has the same type argument as its key.
    private <T> IndexCache<T> cacheFor(Past.Index<T> index) {
        synchronized (caches) {
            return (IndexCache<T>) caches.computeIfAbsent(index, key -> new IndexCache<>(index, maxLines));
        }
    }

    /** The cached lines of one index. Each cache has its own lock, so building one index does not block queries of another. */
    private static final class IndexCache<T> {
        private final Past.Index<T> index;
        private final int maxLines;
        private final List<CachedLine<T>> known = new ArrayList<>();
        /** The last line scanned, or null if none was. If this line moves, the file was rewritten and the cache is stale. */
        private LineMark last;

        IndexCache(Past.Index<T> index, int maxLines) {
            this.index = index;
            this.maxLines = maxLines;
        }

        /** Indexes newly appended lines. Stops before a damaged line, since a repair may replace it with an event. */
        synchronized Covered<T> extend(FileChannel channel) throws IOException {
            // Create the FileView under the lock, or it could end before lines that another query has already indexed.
            DiskFile file = new FileView(channel).salvaged();
            if (last != null && !last.isIn(file)) {
                known.clear();
                last = null;
            }
            LogbookLines lines = new LogbookLines(file, end(), file.size());
            while (known.size() < maxLines && lines.next() && lines.type() != LogbookLines.Type.DAMAGED
                    && lines.type() != LogbookLines.Type.TORN) {
                LineMark mark = LineMark.of(lines);
                if (isOf(index, lines)) {
                    index.outline().apply(lines.event()).ifPresent(outline -> known.add(new CachedLine<>(mark, outline)));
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

    /** A {@link Past} backed by the logbook file. An event's position is the byte offset of its line. */
    private final class FilePast implements Past {
        private final FileChannel channel;

        FilePast(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public <T> void each(Index<T> index, Consumer<Entry<T>> taker) {
            try {
                Covered<T> covered = cacheFor(index).extend(channel);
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
        public List<LogbookEvent> last(long from, long to, Predicate<LogbookEvent> wanted, int limit) {
            try {
                return LastEvents.of(new FileView(channel).salvaged(), from, to, wanted, limit);
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }
    }

    /** An empty {@link Past}, used until the first event creates the logbook file. */
    private record NoPast() implements Past {
        @Override
        public <T> void each(Index<T> index, Consumer<Entry<T>> taker) {
            // There are no events.
        }

        @Override
        public List<LogbookEvent> last(long from, long to, Predicate<LogbookEvent> wanted, int limit) {
            return List.of();
        }
    }
}
