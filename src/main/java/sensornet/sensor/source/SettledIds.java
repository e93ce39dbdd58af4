package sensornet.sensor.source;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.file.FileChanges;

/**
 * Remembers which device has which sensor id, in a small text file in the peer's data directory. So a device keeps its
 * id, and its CSV file, even if other devices are added or missing at a later start. Each line is an id, a tab and the
 * key of a device. A dash before it means that the device was missing at the last start and did not appear. Thread-safe.
 */
public final class SettledIds {
    private static final Logger LOG = LoggerFactory.getLogger(SettledIds.class);
    /**
     * The most devices that are remembered. On a host whose devices change all the time, the ones that were absent for
     * longest are forgotten.
     */
    static final int MAX = 1000;
    private static final int MAX_BYTES = 1 << 20;

    /** Null if nothing is remembered after this process. */
    private final Path file;
    /** Ids by the key of the device; the most recently used ones come last. */
    private final Map<String, String> ids = new LinkedHashMap<>();
    /** The keys of missing devices. */
    private final Set<String> missing = new HashSet<>();
    private String written = "";

    /** Remembers the ids for this run only. */
    public SettledIds() {
        this.file = null;
    }

    /** Continues with the ids of an earlier start. If the file cannot be read, this is logged, and the file is made again. */
    public SettledIds(Path file) {
        this.file = file;
        read();
    }

    private synchronized void read() {
        if (!Files.exists(file)) {
            return;
        }
        List<String> lines;
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().limit(MAX).toList();
        } catch (IOException e) {
            LOG.warn("The ids of devices cannot be read from {} ({}): they are chosen again, and may be others", file, Texts.reason(e));
            return;
        }
        for (String marked : lines) {
            String line = marked.replaceFirst("^-", "");
            int tab = line.indexOf('\t');
            if (tab < 0 || !SensorIds.isValid(line.substring(0, tab)) || isTaken(line.substring(0, tab))) {
                LOG.warn("{}: the line {} gives no device an id of its own, and is left out", file, Texts.shown(line));
            } else {
                ids.put(line.substring(tab + 1), line.substring(0, tab));
                if (marked.startsWith("-")) {
                    missing.add(line.substring(tab + 1));
                }
            }
        }
        written = text();
    }

    /** Makes a key of its parts. */
    public static String key(String... parts) {
        List<String> clean = new ArrayList<>();
        for (String part : parts) {
            clean.add(part.replaceAll("[\\p{Cntrl}&&[^\t]]", " "));
        }
        return String.join("\t", clean);
    }

    /** The id of that device, or null. */
    public synchronized String get(String key) {
        return ids.get(key);
    }

    /** The keys that begin with this text. */
    public synchronized List<String> keys(String begin) {
        return ids.keySet().stream().filter(key -> key.startsWith(begin)).toList();
    }

    /** Notes that the device is missing at this start; returns whether it was there at the previous one. */
    public synchronized boolean miss(String key) {
        return missing.add(key);
    }

    /**
     * Whether a device has that id. Ignores case, since on some systems file names do too, and two devices would share a
     * file.
     */
    public synchronized boolean isTaken(String id) {
        return ids.values().stream().anyMatch(taken -> taken.toLowerCase(Locale.ROOT).equals(id.toLowerCase(Locale.ROOT)));
    }

    /**
     * Gives the device that id. If another device had it, that one is forgotten and its key returned; otherwise returns
     * null.
     */
    public synchronized String put(String key, String id) {
        String before = null;
        for (Iterator<Map.Entry<String, String>> all = ids.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, String> each = all.next();
            if (each.getValue().equalsIgnoreCase(id)) {
                before = each.getKey().equals(key) ? null : each.getKey();
                all.remove();
                missing.remove(each.getKey());
            }
        }
        missing.remove(key);
        ids.remove(key);
        ids.put(key, id);
        if (ids.size() > MAX) {
            String eldest = ids.keySet().iterator().next();
            ids.remove(eldest);
            missing.remove(eldest);
        }
        return before;
    }

    /** Writes the file if something has changed. If this fails, the sensors still work, so it is only logged. */
    public synchronized void save() {
        String text = text();
        if (file == null || text.equals(written)) {
            return;
        }
        Path side = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.write(side, text.getBytes(StandardCharsets.UTF_8));
            try (FileChannel channel = FileChanges.PATIENT.open(side, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            FileChanges.PATIENT.replace(side, file);
            written = text;
        } catch (IOException e) {
            LOG.warn("The ids of devices cannot be written to {} ({}): at the next start they may be others", file, Texts.reason(e));
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        ids.forEach((key, id) -> text.append(missing.contains(key) ? "-" : "").append(id).append('\t').append(key).append('\n'));
        return text.toString();
    }
}
