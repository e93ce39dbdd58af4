package sensornet.domain.health;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.base.json.JsonWriter;

/** The group's findings, most severe first, as served at {@link #PATH}. Only this class decides whether all is well. */
public record FindingList(List<Finding> all) {
    public static final String PATH = "/findings";
    /** Twice the maximum number of open alarms, so that alarms cannot push other problems off the list. */
    private static final int MAX_LISTED = 4_000;
    /** Finding kinds that are listed once per subject, because hosts on different releases report them in different words. */
    private static final Set<String> ONCE_PER_SUBJECT = Set.of(Finding.BUTTONS_REFUSED, Finding.BUTTONS_LOCAL, Finding.DARK_LOCAL,
            "dark_stretched", "low_priority", "name_taken");

    /** Sorts the findings by severity (a stable sort), and removes duplicates, such as those from several hosts. */
    public FindingList {
        // Avoid distinct(): Java links a record's hashCode on first use, which costs a tenth of the run time of "peer status".
        Set<List<?>> seen = new HashSet<>();
        all = List.copyOf(all.stream()
                .filter(each -> seen.add(ONCE_PER_SUBJECT.contains(each.kind()) ? List.of(key(each))
                        : Arrays.asList(each.kind(), each.severity(), each.subject(), each.text(), each.remedy())))
                .sorted(Comparator.comparing(Finding::severity)).limit(MAX_LISTED).toList());
    }

    public boolean isWell() {
        return all.stream().allMatch(finding -> finding.severity() == Finding.Severity.ADVICE);
    }

    public List<Finding> of(Finding.Severity severity) {
        return all.stream().filter(finding -> finding.severity() == severity).toList();
    }

    /** Returns the running maintenance windows, sorted by sensor. */
    public List<Maintenance> maintenance() {
        return all.stream().flatMap(finding -> finding.maintenance().stream()).distinct()
                .sorted(Comparator.comparing(Maintenance::sensor)).toList();
    }

    /** Returns the findings that no maintenance explains. A view that uses them must also show {@link #maintenance}. */
    public FindingList unplanned() {
        return new FindingList(all.stream().filter(finding -> finding.maintenance().isEmpty()).toList());
    }

    /** Returns this list plus the new findings. One with a listed severity, kind and subject is skipped, even if its text differs. */
    public FindingList plus(List<Finding> more) {
        Set<String> known = all.stream().map(FindingList::key).collect(Collectors.toSet());
        return new FindingList(Stream.concat(all.stream(), more.stream().filter(finding -> !known.contains(key(finding)))).toList());
    }

    private static String key(Finding finding) {
        return finding.severity() + " " + finding.kind() + " " + finding.subject();
    }

    /** Returns a one-sentence summary, such as "1 open alarm, 2 problems." */
    public String verdict() {
        return isWell() ? "All is well." : Stream.of(count(Finding.Severity.ALARM, "open alarm"),
                count(Finding.Severity.TROUBLE, "problem")).filter(part -> !part.isEmpty()).collect(Collectors.joining(", ", "", "."));
    }

    private String count(Finding.Severity severity, String noun) {
        int n = of(severity).size();
        if (n == 0) {
            return "";
        }
        return n + " " + noun + (n == 1 ? "" : "s");
    }

    public String json() {
        JsonWriter json = new JsonWriter().beginObject().member("well", isWell()).name("findings").beginArray();
        for (Finding finding : all) {
            json.beginObject().member("kind", finding.kind()).member("severity", finding.severity().word())
                    .member("subject", finding.subject()).member("text", finding.text()).member("remedy", finding.remedy())
                    .member("maintenance", !finding.maintenance().isEmpty());
            if (!finding.candidates().isEmpty()) {
                json.name("candidates").beginArray();
                finding.candidates().forEach(json::value);
                json.endArray();
            }
            if (!finding.command().isEmpty()) {
                json.member("command", finding.command());
            }
            json.endObject();
        }
        return json.endArray().endObject().toString();
    }
}
