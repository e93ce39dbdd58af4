package sensornet;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;
import sensornet.base.BoundedMap;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.replication.group.GroupView;
import sensornet.replication.group.Settings.Seed;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/**
 * Stores the last address of each other host in a file, so that hosts reconnect after a power failure on a network that drops broadcasts.
 * The addresses are only hints, so damaged lines are skipped, as are lines left over from a previous group.
 */
record KnownHosts(Path file, GroupView group, Logbook logbook) implements Logbook.Listener {
    /** A small limit suffices: only one host has to answer, and a peer dials at most 32 addresses at a time, including its seeds. */
    private static final int MAX_HOSTS = 16;
    private static final int MAX_BYTES = 8_192;
    /** A line of the file: the group name, peer id, IP address and port. */
    private static final Pattern LINE = Pattern.compile("(?m)^(\\S+) ([\\w.-]+) (\\d+(?:\\.\\d+){3}|[\\da-f]*:[\\da-f:]+) (\\d{1,5})\n");

    @Override
    public void onRoster(Roster roster) {
        update();
    }

    @Override
    public void onEvent(LogbookEvent event) {
        if (AlarmRecords.isRetired(logbook, event.key())) {
            update();
        }
    }

    void update() {
        Map<String, Seed> byId = read();
        Map<String, Seed> before = Map.copyOf(byId);
        synchronized (group) {
            group.others().forEach(member -> byId.remove(member.id())); // Re-inserting a member makes it the last to be evicted.
            group.others().forEach(member -> byId.put(member.id(), new Seed(member.host(), member.port())));
            byId.keySet().removeIf(id -> AlarmRecords.isRetired(logbook, id));
            group.setKnownHosts(List.copyOf(byId.values()));
        }
        if (!byId.equals(before)) {
            write(byId);
        }
    }

    private Map<String, Seed> read() {
        try (InputStream in = Files.newInputStream(file)) {
            return parse(in.readNBytes(MAX_BYTES), group.settings().group());
        } catch (IOException e) {
            return BoundedMap.of(MAX_HOSTS); // The file is missing until this host has connected to another.
        }
    }

    private void write(Map<String, Seed> byId) {
        try {
            Files.writeString(file, text(byId, group.settings().group()));
        } catch (IOException e) {
            LoggerFactory.getLogger(KnownHosts.class).debug("{} is not written", file, e); // The store already reports a full disk.
        }
    }

    /** Returns the addresses of the group's most recently seen hosts by peer id, oldest first. */
    static Map<String, Seed> parse(byte[] bytes, String groupName) {
        Map<String, Seed> byId = BoundedMap.of(MAX_HOSTS);
        LINE.matcher(new String(bytes, StandardCharsets.US_ASCII)).results()
                .filter(line -> line.group(1).equals(groupName))
                .forEach(line -> byId.put(line.group(2), new Seed(line.group(3), Integer.parseInt(line.group(4)))));
        return byId;
    }

    static String text(Map<String, Seed> byId, String groupName) {
        StringBuilder text = new StringBuilder();
        byId.forEach((id, at) -> text.append(groupName + " " + id + " " + at.host() + " " + at.port() + "\n"));
        return text.toString();
    }
}
