package sensornet.http;

import java.util.List;
import java.util.Map;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;

/**
 * The logbook entry of a colleague's link. The entry holds no secret: the link's tokens are derived from the salt and the group key.
 *
 * <p>The salt is the entry's key, and the entry is never edited, because an edit would survive a concurrent removal and revive the link.
 *
 * @param sinceMs when the link was added, in milliseconds since 1970
 * @param by the author who added the link
 * @param revealedSharedToken whether the link was added by a release that put the group's read-only token into it
 */
record NamedLink(String name, String salt, long sinceMs, String by, boolean revealedSharedToken) {
    static final String KIND = "link";
    private static final String VIEW = "view";

    /** Returns all links, oldest first. A name has several if both sides of a network partition have added it. */
    static List<NamedLink> all(Logbook logbook) {
        return logbook.all(KIND).stream().map(NamedLink::of).filter(link -> !link.name.isEmpty()).toList();
    }

    private static NamedLink of(LogbookEvent event) {
        return new NamedLink(event.field("name"), event.key(), event.timeMs(), event.author(), event.field(VIEW).isEmpty());
    }

    static Edit addition(String name, String salt, String summary) {
        return Edit.put(KIND, salt, Map.of("name", name, VIEW, "own", Edit.SUMMARY, summary));
    }

    Edit removal(String summary) {
        return Edit.remove(KIND, salt, Map.of(Edit.SUMMARY, summary));
    }
}
