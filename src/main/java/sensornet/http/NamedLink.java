package sensornet.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.tls.GroupKey;

/**
 * The logbook entry of a colleague's link. The entry holds no secret: the link's token is derived from the salt and the group key.
 *
 * <p>The salt is the entry's key, and the entry is never edited, because an edit would survive a concurrent removal and revive the link.
 *
 * @param sinceMs when the link was added, in milliseconds since 1970
 * @param by the author who added the link
 */
record NamedLink(String name, String salt, long sinceMs, String by) {
    static final String KIND = "link";

    /** Returns all links, oldest first. A name has several if both sides of a network partition have added it. */
    static List<NamedLink> all(Logbook logbook) {
        return logbook.all(KIND).stream().map(event -> new NamedLink(event.field("name"), event.key(), event.timeMs(), event.author()))
                .filter(link -> !link.name.isEmpty()).toList();
    }

    /** Returns the name of the link that has this token under any of the keys. */
    static Optional<String> holderOf(String token, Logbook logbook, List<GroupKey> keys) {
        HttpToken given = HttpToken.of(token);
        return all(logbook).stream().filter(link -> keys.stream().map(key -> key.linkToken(link.salt)).anyMatch(given::matches))
                .map(NamedLink::name).findFirst();
    }

    static Edit addition(String name, String salt, String summary) {
        return Edit.put(KIND, salt, Map.of("name", name, Edit.SUMMARY, summary));
    }

    Edit removal(String summary) {
        return Edit.remove(KIND, salt, Map.of(Edit.SUMMARY, summary));
    }
}
