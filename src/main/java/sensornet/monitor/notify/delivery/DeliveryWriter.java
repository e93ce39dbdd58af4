package sensornet.monitor.notify.delivery;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookFullException;

/** Writes the edits of {@link Delivery} to the logbook, and schedules another attempt if the logbook is full. */
final class DeliveryWriter {
    private final Logbook logbook;
    /** The send records that a full logbook rejected, by key. They still count on this host, so that it does not send again. */
    private final Map<String, Seen<SendRecord>> unrecorded = new LinkedHashMap<>();

    DeliveryWriter(Logbook logbook) {
        this.logbook = logbook;
    }

    /** Keeps the record until {@link #flush} has written it. */
    void add(Seen<SendRecord> record) {
        unrecorded.put(record.key(), record);
    }

    Collection<Seen<SendRecord>> unrecorded() {
        return unrecorded.values();
    }

    boolean isFlushed() {
        return unrecorded.isEmpty();
    }

    void flush(StepTimer timer) {
        for (Seen<SendRecord> record : List.copyOf(unrecorded.values())) {
            boolean swept = record.at() < timer.now && record.value().keys().stream().allMatch(k -> logbook.get(Notice.KIND, k).isEmpty());
            if (!swept && !append(List.of(record.value().edit(record.host())), timer)) {
                return;
            }
            unrecorded.remove(record.key());
        }
    }

    boolean append(List<Edit> edits, StepTimer timer) {
        try {
            if (!edits.isEmpty()) {
                logbook.append("", edits, outcome -> { });
            }
            return true;
        } catch (LogbookFullException e) {
            timer.lookAgainAt(timer.now + Delivery.FULL_RETRY_MS);
            return false;
        }
    }
}
