package sensornet.feed;

import java.util.List;
import java.util.function.Supplier;
import sensornet.journal.JournalState;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;

/**
 * What a reader of the journal needs in order to notice a merge or an expiry.
 *
 * @param trimmed the readings up to here have expired
 * @param resets grows with each cut of the journal, before anything else is written to the place of what was cut
 * @param marks the journal's view list
 */
public record JournalViews(long trimmed, long resets, ViewId tag, List<ViewMark> marks) {
    /**
     * Gives the same object as long as nothing has changed. Any thread.
     *
     * @param monitor guards the journal; held for a few comparisons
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
