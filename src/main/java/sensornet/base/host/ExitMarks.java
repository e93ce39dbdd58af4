package sensornet.base.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.Internal;

/**
 * Remembers from one process to the next which channels know why this host exits. A service manager starts it again and again, and the
 * repeats would use up the quota that a real alarm needs.
 *
 * <p>The logbook cannot do this, since the disk may be the reason. A mark is an empty file, which needs no block of a full disk, in the
 * first directory that takes it. If none does, the message is sent. Any thread.
 */
@Internal
public final class ExitMarks {
    /** A host that has worked so long was repaired, so its next exit is news. */
    public static final Duration REPAIRED = Duration.ofMinutes(30);

    private static final Logger LOG = LoggerFactory.getLogger(ExitMarks.class);
    private static final long TOLD_MS = Duration.ofDays(1).toMillis();
    /** The process may end before a channel has answered. Nobody knows then whether the message has arrived. */
    private static final long UNANSWERED_MS = Duration.ofMinutes(30).toMillis();

    private final List<Path> directories;
    private final String prefix;

    /** @param host the same at each start, and different for each peer of this machine */
    ExitMarks(List<Path> directories, String host) {
        this.directories = directories;
        prefix = ".sensornet-exit-" + digest(host) + "-";
    }

    /**
     * The directory of the systemd unit comes first: it is in memory, so it neither fails with the card nor is cloned with it.
     *
     * @param peerId empty if each start may make up a new one
     */
    public static ExitMarks of(String peerId, Path dataDir, Path logDir) {
        return new ExitMarks(Stream.of(System.getenv("RUNTIME_DIRECTORY"), dataDir, logDir, System.getProperty("java.io.tmpdir"))
                .filter(Objects::nonNull).map(name -> Path.of(name.toString())).toList(), dataDir.toAbsolutePath() + " " + peerId);
    }

    /** What stays the same in a reason that comes again. Its further words name files, numbers and addresses. */
    public static String cause(String reason) {
        return Stream.of(reason.split(" ")).limit(2).collect(Collectors.joining(" ")).replaceAll("\\d", "");
    }

    /**
     * Sends, unless the channel was told of that cause within a day.
     *
     * @param now milliseconds since 1970; a clock that was set back by more than a day ends the silence too
     * @param send says whether the channel took the message
     */
    public void once(String reason, String channel, long now, BooleanSupplier send) {
        for (Path directory : directories) {
            Path mark = directory.resolve(prefix + digest(cause(reason) + '\n' + channel));
            if (Files.exists(mark) && Math.abs(now - mark.toFile().lastModified()) < TOLD_MS) {
                LOG.info("Not sent to {} again: it was told why this host exits", channel);
                return;
            }
            if (date(mark, now - TOLD_MS + UNANSWERED_MS)) {
                date(mark, send.getAsBoolean() ? now : now - 2 * TOLD_MS);
                return;
            }
        }
        send.getAsBoolean();
    }

    /** The trouble is over. */
    public void forget() {
        for (Path directory : directories) {
            try (DirectoryStream<Path> marks = Files.newDirectoryStream(directory, prefix + "*")) {
                for (Path mark : marks) {
                    Files.delete(mark);
                }
            } catch (IOException | DirectoryIteratorException e) {
                LOG.debug("marks in {} stay until they expire: {}", directory, e.toString());
            }
        }
    }

    private static boolean date(Path mark, long millis) {
        try {
            if (!Files.isRegularFile(mark, LinkOption.NOFOLLOW_LINKS)) {
                Files.createFile(mark);
            }
            Files.setLastModifiedTime(mark, FileTime.fromMillis(millis));
            return true;
        } catch (IOException e) {
            LOG.debug("cannot write {}: {}", mark, e.toString());
            return false;
        }
    }

    private static String digest(String text) {
        return Long.toHexString(UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits());
    }
}
