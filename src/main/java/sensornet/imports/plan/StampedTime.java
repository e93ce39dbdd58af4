package sensornet.imports.plan;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.imports.cell.Stamp;
import sensornet.imports.cell.ZoneText;
import sensornet.imports.file.TextRecord;
import sensornet.sensor.source.Texts;

/** The times that the rows of a table state. The zone is that of the cell, else of the title, else of a remark, else of the option. */
final class StampedTime implements RowTime {
    private static final Pattern ZONE_REMARK = Pattern.compile("(?i)(?:time ?_?zone|zeitzone|fuseau horaire|\\btz\\b|(?:utc|gmt)[ _]offset)"
            + "[^:=]*?[:= ]+(.+)|\\btimes?(?:tamps?)? (?:are |is )?(?:in|are) (.+)");
    private static final Pattern HOURS = Pattern.compile("[-+]?\\d\\d?(?:\\.\\d+)?");
    /** Weather services keep local standard time all year. */
    private static final Pattern STANDARD_TIME = Pattern.compile("(?i)(?<![a-z])(?:LST|local standard time)(?![a-z])");
    private static final int MOST_CLOCKS = 100_000;
    private static final int MOST_ZONES = 1_000;
    private static final long DAY = 86_400 * Stamp.SECOND;

    /** Saves asking the rules of the zone for each row. The offset is null for a day near a change of the clock. */
    private record SteadyDay(ZoneId zone, long day, ZoneOffset offset) {
        static SteadyDay of(ZoneId zone, long day) {
            Instant before = Instant.EPOCH.plus(day - 1, ChronoUnit.DAYS);
            ZoneOffsetTransition next = zone.getRules().nextTransition(before);
            boolean isSteady = next == null || next.getInstant().isAfter(before.plus(3, ChronoUnit.DAYS));
            return new SteadyDay(zone, day, isSteady ? zone.getRules().getOffset(before) : null);
        }
    }

    private final TimeColumns columns;
    private final DateOrderChoice order;
    private final Optional<ZoneId> given;
    private final Findings findings;
    private final Map<String, Optional<ZoneId>> cellZones = new HashMap<>();
    private final Map<String, LocalClock> clocks = new HashMap<>();
    private final boolean descending;
    private final boolean lacksClock;
    private final boolean beginsAfterStep;
    /** For cells without one; null if there is none. */
    private ZoneId zone;
    private String zoneReason = "";
    private boolean usesGiven;
    private SteadyDay steady = SteadyDay.of(ZoneOffset.UTC, 0);

    StampedTime(TimeColumns columns, TableSurvey table, ImportOptions options, Instant now, Findings findings) {
        this.columns = columns;
        this.findings = findings;
        given = options.zone();
        List<String> texts = new ArrayList<>(List.of(columns.columns().get(0).title().text()));
        texts.addAll(table.head().remarks());
        order = DateOrderChoice.of(columns.columns().get(0).evidence(), texts, options, LocalDate.ofInstant(now, ZoneOffset.MAX), findings);
        List<Stamp> stamps = table.sample().stream().map(columns.reader()).filter(Objects::nonNull).toList();
        lacksClock = stamps.stream().noneMatch(Stamp::hasClock);
        boolean needsZone = stamps.stream().anyMatch(stamp -> stamp.zone().isEmpty());
        chooseZone(table, needsZone ? findings : new Findings());
        zoneReason = needsZone ? zoneReason : "";
        long[] times = table.sample().stream().mapToLong(this::rough).filter(time -> time != NONE).toArray();
        int trend = 0;
        for (int i = 1; i < times.length; i++) {
            boolean mayBeStep = zone != null && zone.getRules().getTransition(local(times[i])) != null
                    && zone.getRules().getTransition(local(times[i - 1])) != null;
            trend += mayBeStep ? 0 : Long.compare(times[i], times[i - 1]);
        }
        descending = trend < 0;
        beginsAfterStep = zone != null && leavesWithoutStep(times);
    }

    private void chooseZone(TableSurvey table, Findings into) {
        String titles = columns.columns().stream().map(column -> column.title().text()).collect(Collectors.joining(" "));
        List<ZoneId> said = ZoneText.find(titles);
        String where = "the title";
        if (said.isEmpty() && !titles.matches("(?i).*(?:local|lst).*")) {
            said = table.head().remarks().stream().map(StampedTime::remarked).filter(found -> !found.isEmpty()).findFirst().orElse(said);
            where = "a line above the table";
        }
        if (said.size() == 1) {
            zone = said.get(0);
            zoneReason = "as " + where + " says";
            if (given.isPresent() && !given.get().normalized().equals(zone.normalized())) {
                into.note("--time-zone " + given.get() + " is not used: " + where + " says " + name(zone));
            }
        } else if (given.isPresent() && said.isEmpty() && STANDARD_TIME.matcher(titles).find()) {
            long first = table.sample().stream().mapToLong(this::rough).filter(time -> time != NONE).findFirst().orElse(0);
            zone = given.get().getRules().getStandardOffset(Instant.EPOCH.plusNanos(first));
            zoneReason = "since the title says the standard time of --time-zone";
        } else if (given.isPresent()) {
            zone = among(said, given.get());
            zoneReason = said.isEmpty() ? "by --time-zone" : "as " + where + " says";
            if (titles.contains(Vocabulary.TIME_IN_UTC) && !zone.normalized().equals(ZoneOffset.UTC)) {
                into.note("such files usually have their times in UTC, which is taken without --time-zone");
            }
        } else if (titles.contains(Vocabulary.TIME_IN_UTC)) {
            zone = ZoneOffset.UTC;
            zoneReason = "as usual for such files";
        } else {
            into.ask(OpenQuestion.zone(said.isEmpty() ? "the times have no zone" : "the zone in " + where + " has several meanings"));
        }
    }

    private static List<ZoneId> remarked(String remark) {
        Matcher found = ZONE_REMARK.matcher(remark);
        if (!found.find()) {
            return List.of();
        }
        String text = (found.group(1) != null ? found.group(1) : found.group(2)).strip();
        // "(UTC+01:00) Amsterdam, Berlin" and "Eastern Standard Time" are how Windows names zones that have summer time.
        return text.matches("\\((?:UTC|GMT)[^)]*\\) *[A-Z][^/]*|.*Standard Time.*") ? List.of()
                : ZoneText.find(HOURS.matcher(text).matches() && Character.isDigit(text.charAt(0)) ? '+' + text : text);
    }

    /** The meaning of an abbreviation that fits the user's zone, or else its usual one. Without any, that zone. */
    private static ZoneId among(List<ZoneId> meanings, ZoneId user) {
        return meanings.stream().filter(user.getRules().getStandardOffset(Instant.parse("2020-01-01T00:00:00Z"))::equals).findFirst()
                .orElse(meanings.isEmpty() ? user : meanings.get(0));
    }

    /** Whether the table begins inside the hour that comes twice, and runs out of it. */
    private boolean leavesWithoutStep(long[] times) {
        for (int i = 0; i < times.length; i++) {
            if (zone.getRules().getTransition(local(times[i])) == null) {
                return i > 0;
            }
            if (i > 0 && (descending ? times[i] >= times[i - 1] : times[i] <= times[i - 1])) {
                return false;
            }
        }
        return false;
    }

    private static LocalDateTime local(long nanos) {
        return LocalDateTime.ofEpochSecond(Math.floorDiv(nanos, Stamp.SECOND), (int) Math.floorMod(nanos, Stamp.SECOND), ZoneOffset.UTC);
    }

    @Override
    public long rough(TextRecord row) {
        return onClock(columns.reader().apply(row));
    }

    /** As if the clock showed UTC. */
    private long onClock(Stamp stamp) {
        LocalDate date = stamp == null ? null : stamp.date(order.order());
        return date == null ? NONE : date.toEpochDay() * DAY + Math.max(0, stamp.nanoOfDay());
    }

    @Override
    public long of(TextRecord row, String series, Supplier<String> content) throws OpenQuestions {
        Stamp stamp = columns.reader().apply(row);
        long onClock = onClock(stamp);
        if (onClock == NONE) {
            return NONE;
        }
        ZoneId own = stamp.zone().isEmpty() ? zone : zoneOfCell(stamp.zone());
        if (own == null) {
            throw new OpenQuestions(List.of(OpenQuestion.zone("the time in line " + row.line() + " has no zone that is certain")));
        }
        usesGiven = usesGiven || stamp.zone().isEmpty() && zoneReason.endsWith(ImportOptions.ZONE);
        ZoneOffset offset = own instanceof ZoneOffset fixed ? fixed : offset(own, onClock, stamp.hasClock(), row, series, content);
        return onClock - offset.getTotalSeconds() * Stamp.SECOND;
    }

    private ZoneId zoneOfCell(String text) {
        if (cellZones.size() > MOST_ZONES) {
            cellZones.clear();
        }
        return cellZones.computeIfAbsent(text, name -> {
            List<ZoneId> meanings = ZoneText.find(name);
            return meanings.size() == 1 ? Optional.of(meanings.get(0)) : given.map(user -> among(meanings, user));
        }).orElse(null);
    }

    private ZoneOffset offset(ZoneId own, long onClock, boolean hasClock, TextRecord row, String series, Supplier<String> content)
            throws OpenQuestions {
        if (clocks.size() > MOST_CLOCKS) {
            clocks.clear();
        }
        LocalClock clock = clocks.computeIfAbsent(series, name -> new LocalClock(descending, beginsAfterStep));
        long day = Math.floorDiv(onClock, DAY);
        if (steady.day() != day || !steady.zone().equals(own)) {
            steady = SteadyDay.of(own, day);
        }
        LocalDateTime time = steady.offset() == null ? local(onClock) : null;
        ZoneOffsetTransition change = time == null ? null : own.getRules().getTransition(time);
        if (change == null || !hasClock) {
            boolean missed = clock.missedStep();
            clock.pass(onClock);
            if (!missed && clock.missedStep()) {
                findings.note("the clock does not step back when summer time ends before line " + row.line()
                        + ": if the logger keeps one time all year, give that offset as --time-zone");
            }
            return time == null ? steady.offset() : own.getRules().getOffset(time);
        }
        if (change.isOverlap()) {
            return clock.offset(onClock, change, content.get());
        }
        if (!own.equals(given.orElse(null))) {
            return change.getOffsetBefore();
        }
        throw new OpenQuestions(List.of(OpenQuestion.choice("the time " + time + " in line " + row.line() + " does not exist in " + own
                + ", so the logger did not change to summer time", "give the offset that it kept, such as --time-zone "
                + change.getOffsetBefore(), List.of(change.getOffsetBefore(), change.getOffsetAfter()).stream()
                        .map(offset -> new OpenQuestion.Choice(name(offset), ImportOptions.ZONE, offset.getId())).toList())));
    }

    private static String name(ZoneId zone) {
        return zone.equals(ZoneOffset.UTC) ? "UTC" : zone instanceof ZoneOffset ? "UTC" + zone : zone.getId();
    }

    @Override
    public boolean lacksClock() {
        return lacksClock;
    }

    @Override
    public boolean isDescending() {
        return descending;
    }

    @Override
    public boolean usesGivenZone() {
        return usesGiven;
    }

    @Override
    public String describe() {
        return "such as " + Texts.shown(columns.columns().stream().map(ColumnSurvey::first).collect(Collectors.joining(" ")))
                + (order.reason().isEmpty() ? "" : "; " + order.order() + ", " + order.reason())
                + (zoneReason.isEmpty() ? "; each has its zone" : "; in " + name(zone) + ", " + zoneReason);
    }
}
