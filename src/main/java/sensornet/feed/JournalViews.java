package sensornet.feed;

import java.util.List;
import java.util.function.Supplier;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;
import sensornet.replication.journal.JournalState;

/**
 * A snapshot of the journal's metadata, from which a reader can detect a merge or an expiry.
 *
 * @param trimmed the sequence number up to which readings have expired
 * @param resets increases with each truncation of the journal, before the truncated part is overwritten
 * @param marks the journal's list of membership views
 */
public record JournalViews(long trimmed, long resets, ViewId tag, List<ViewMark> marks) {
    /**
     * Returns a thread-safe supplier of the current snapshot. It supplies the same instance until the metadata changes.
     *
     * @param monitor the lock that guards the journal; held only briefly
     */
    public static Supplier<JournalViews> of(Object monitor, JournalState journal) {
        return new Supplier<>() {
            private JournalViews last;

            @Override
            public JournalViews get() {
                synchronized (monitor) {
                    if (last == null || last.resets != journal.resets() || last.trimmed != journal.trimmed()
                            || !last.tag.equals(journal.tag())) {
                        last = new JournalViews(journal.trimmed(), journal.resets(), journal.tag(), journal.views());
                    }
                    return last;
                }
            }
        };
    }
}
