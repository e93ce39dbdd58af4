package sensornet.monitor.alarm;

import java.util.Optional;
import sensornet.monitor.alarm.judge.Sample;
import sensornet.monitor.alarm.rule.RuleSet;

/** Collects one series' misdated rows into a {@link MisdatedUpload}, and schedules its recheck. */
final class MisdatedRows {
    /** The newest upload, or null if there is none. It outlasts its recheck, since more rows may follow slowly. */
    private MisdatedUpload newest;
    private boolean isRechecked;

    void take(Sample row, RuleSet rules, SpansToRecheck spans) {
        if (newest != null && continuesUpload(row)) {
            newest = newest.with(row);
        } else if (upload().isEmpty() || spans.isEmpty()) { // An upload that awaits its recheck must not be replaced.
            newest = new MisdatedUpload(row);
        }
        isRechecked = false;
        if (upload().isPresent() && !rules.onValues().isEmpty()) {
            spans.add(row.time(), row.time(), row.arrived(), Math.max(Sample.SETTLE_MS, newest.settlesAt() - row.arrived()));
        }
    }

    /** After a recheck, following at once is not enough, because the live readings of a fast sensor would never end the upload. */
    private boolean continuesUpload(Sample row) {
        return newest.isContinuedSlowlyBy(row) || (!isRechecked && newest.isContinuedBy(row));
    }

    /** Returns the upload that awaits its recheck. */
    Optional<MisdatedUpload> upload() {
        return isRechecked ? Optional.empty() : Optional.ofNullable(newest).filter(MisdatedUpload::wasBuffered);
    }

    void noteRechecked() {
        isRechecked = true;
    }
}
