package sensornet.internal.choice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;
import sensornet.base.Internal;
import sensornet.internal.health.Finding;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookFullException;

/**
 * Keeps in the logbook what a parser has chosen, so that neither a restart nor another host chooses anew. It keeps nothing until it
 * follows a logbook. Any thread.
 */
public final class FirstChoices {
    /** For sensors without a group. */
    public static final FirstChoices NONE = new FirstChoices();
    public static final String KIND = "choice";

    /** Of the share that names and calibrations need too. Each has its own limit, since rules depend on the titles. */
    private static final int MOST_TITLES = 2000;
    private static final int MOST_IDS = 1000;
    /** A host that finds no group must still measure. */
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private volatile Logbook logbook;
    private volatile OwnProbes probes;
    /** Null once it has been waited for. */
    private BooleanSupplier hasRecord;
    private final Set<String> toldFull = ConcurrentHashMap.newKeySet();
    private final Map<String, Finding> doubts = new ConcurrentSkipListMap<>();

    /** @param caughtUp whether this host's files show the group's record */
    public synchronized void follow(Logbook followed, BooleanSupplier caughtUp) {
        logbook = followed;
        hasRecord = () -> caughtUp.getAsBoolean() && followed.roster().caughtUp();
    }

    public void follow(OwnProbes own) {
        probes = own;
    }

    /** See {@link OwnProbes}. */
    public String idOf(OwnProbes.Probe probe, boolean isThere) {
        if (probes == null) {
            return probe.id();
        }
        if (ProbeIds.isSerial(probe.address())) {
            awaitRecord();
        }
        return probes.idOf(probe, isThere);
    }

    /** Call it before asking the disk about a sensor: a host that starts empty would take each one for new. It waits only once. */
    public synchronized void awaitRecord() {
        long began = System.nanoTime();
        while (hasRecord != null && !hasRecord.getAsBoolean() && System.nanoTime() - began < CATCH_UP_NANOS
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        hasRecord = null;
    }

    /** By sensor. */
    public static Map<String, List<ChosenTitle>> titles(Logbook logbook) {
        Map<String, List<ChosenTitle>> titles = new HashMap<>();
        logbook.all(KIND).forEach(event -> ChosenTitle.of(event.edit().fields())
                .ifPresent(title -> titles.computeIfAbsent(event.key().split(" ", 2)[0], id -> new ArrayList<>()).add(title)));
        return titles;
    }

    /** Empty if nothing was chosen. */
    public Map<String, String> get(String sensor, String subject) {
        return logbook == null ? Map.of() : logbook.get(KIND, sensor + ' ' + subject).map(event -> event.edit().fields()).orElse(Map.of());
    }

    /** @param fields none to forget the choice */
    public void put(String sensor, String subject, Map<String, String> fields, String summary) {
        String key = sensor + ' ' + subject;
        if (logbook == null) {
            return;
        }
        if (logbook.get(KIND, key).isEmpty() && isFullFor(key)) {
            sayFull(sensor, key);
            return;
        }
        Map<String, String> all = new HashMap<>(fields);
        all.put(Edit.SUMMARY, sensor + ": " + summary);
        try {
            logbook.append("", fields.isEmpty() ? Edit.remove(KIND, key, all) : Edit.put(KIND, key, all));
        } catch (LogbookFullException e) {
            sayFull(sensor, key);
        }
    }

    /** Notes that a kept choice may be wrong, once for each sensor and matter. It lasts until {@link #endDoubt} or a restart. */
    public void doubt(String matter, Finding trouble) {
        if (logbook != null && doubts.size() < MOST_TITLES) {
            doubts.putIfAbsent(trouble.subject() + ' ' + matter, trouble);
        }
    }

    @Internal
    public void endDoubt(String sensor, String matter) {
        doubts.remove(sensor + ' ' + matter);
    }

    public List<Finding> doubts() {
        return List.copyOf(doubts.values());
    }

    /** Models are counted apart, or passing Bluetooth thermometers would leave no room for the ids of the owner's sensors. */
    private boolean isFullFor(String key) {
        long alike = logbook.all(KIND).stream()
                .filter(event -> isTitle(event.key()) == isTitle(key) && isModel(event.key()) == isModel(key))
                .filter(event -> isFields(event.key()) == isFields(key)).count();
        return alike >= (isTitle(key) ? MOST_TITLES : MOST_IDS);
    }

    private static boolean isFields(String key) {
        return key.endsWith(' ' + SeenFields.SUBJECT);
    }

    private static boolean isModel(String key) {
        return key.endsWith(' ' + BluetoothIds.MODEL);
    }

    private static boolean isTitle(String key) {
        return ChosenTitle.COLUMNS.contains(key.substring(key.indexOf(' ') + 1));
    }

    private void sayFull(String sensor, String key) {
        String what = isTitle(key) || isFields(key) ? "columns" : "ids";
        if (!isModel(key) && toldFull.add(what)) { // The log has each model already, and no map stands in for one.
            // No constant: this class is loaded with the options, before the log is set up.
            LoggerFactory.getLogger(FirstChoices.class)
                    .warn("The logbook takes no more choices of {}, from that for {} on: give new sensors map=", what, sensor);
        }
    }
}
