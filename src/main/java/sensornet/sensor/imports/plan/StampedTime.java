package sensornet.sensor.imports.plan;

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
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sensornet.base.text.ZoneNames;
import sensornet.sensor.imports.cell.Stamp;
import sensornet.sensor.imports.file.TextRecord;
import sensornet.sensor.source.Texts;

/** Reads each row's time from its timestamp. The time zone comes from the cell, or else from {@link TableZone}. */
final class StampedTime implements RowTime {
    private static final int MAX_CLOCKS = 100_000;
    private static final int STEPS = 53;
    private static final int MAX_ZONES = 1_000;
    private static final long DAY = 86_400 * Stamp.SECOND;

    /** Caches one day's UTC offset to avoid a zone lookup for every row. The offset is null for a day near a DST transition. */
    private record DayOffset(ZoneId zone, long day, ZoneOffset offset) {
        static DayOffset of(ZoneId zone, long day) {
            Instant before = Instant.EPOCH.plus(day - 1, ChronoUnit.DAYS);
            ZoneOffsetTransition next = zone.getRules().nextTransition(before);
            boolean isSteady = next == null || next.getInstant().isAfter(before.plus(3, ChronoUnit.DAYS));
            return new DayOffset(zone, day, isSteady ? zone.getRules().getOffset(before) : null);
        }
    }

    private final TimeColumns columns;
    private final DateOrderChoice order;
    private final Optional<ZoneId> given;
    private final Findings findings;
    private final Map<String, Optional<ZoneId>> cellZones = new HashMap<>();
    private final Map<String, LocalClock> clocks = new HashMap<>();
    private final boolean descending;
    private final boolean isDateOnly;
    private final boolean beginsAfterStep;
    /** The time zone for timestamps that do not state their own, or null if it is unknown. */
    private final ZoneId zone;
    private final String zoneText;
    private final boolean isZoneGiven;
    /** Whether {@link #zone} also overrides the zone in a timestamp. False for Unix times, which have no zone to override. */
    private final boolean isForced;
    /** Whether {@code --force-time-zone} was given, which settles any doubt about daylight saving time in autumn. */
    private final boolean isZoneConfirmed;
    private boolean usesGiven;
    private boolean hasNotedStep;
    private DayOffset cachedDay = DayOffset.of(ZoneOffset.UTC, 0);

    StampedTime(TimeColumns columns, TableSurvey table, ImportOptions options, Instant now, Findings findings) {
        this.columns = columns;
        this.findings = findings;
        given = options.zone();
        List<String> texts = new ArrayList<>(List.of(columns.columns().get(0).title().text()));
        texts.addAll(table.head().remarks());
        order = DateOrderChoice.of(columns.columns().get(0).evidence(), texts, options, LocalDate.ofInstant(now, ZoneOffset.MAX), findings);
        List<Stamp> stamps = table.sample().stream().map(columns.reader()).filter(Objects::nonNull).toList();
        isDateOnly = stamps.stream().noneMatch(Stamp::hasClock);
        ColumnSurvey dates = columns.columns().get(0);
        isZoneConfirmed = options.forcedZone().isPresent();
        isForced = isZoneConfirmed && (dates.isDates() || columns.columns().size() > 1);
        boolean needsZone = isForced || stamps.stream().anyMatch(stamp -> stamp.zone().isEmpty());
        String titles = columns.columns().stream().map(column -> column.title().text()).collect(Collectors.joining(" "));
        TableZone.Chosen chosen = new TableZone(options, sampleTimes(table), needsZone ? findings : new Findings())
                .choose(titles, table.head().remarks(), table.otherZoneHints());
        zone = chosen.zone();
        isZoneGiven = needsZone && chosen.isGiven();
        zoneText = needsZone ? chosen.describe() : "each timestamp includes its time zone";
        long[] times = table.sample().stream().mapToLong(this::roughTime).filter(time -> time != NONE).toArray();
        descending = runsBackwards(times);
        beginsAfterStep = zone != null && leavesWithoutStep(times);
    }

    /** Whether the times mostly descend. Steps within a DST transition are ignored, because the clock itself goes back there. */
    private boolean runsBackwards(long[] times) {
        int trend = 0;
        for (int i = 1; i < times.length; i++) {
            if (!isAtClockChange(times[i]) || !isAtClockChange(times[i - 1])) {
                trend += Long.compare(times[i], times[i - 1]);
            }
        }
        return trend < 0;
    }

    private boolean isAtClockChange(long time) {
        return zone != null && zone.getRules().getTransition(local(time)) != null;
    }

    /** Returns evenly spaced local times between the table's first and last rows. */
    private List<LocalDateTime> sampleTimes(TableSurvey table) {
        LongSummaryStatistics span = Stream.concat(table.sample().stream(), Stream.of(table.lastRow())).mapToLong(this::roughTime)
                .filter(time -> time != NONE).summaryStatistics();
        long step = span.getMax() / STEPS - span.getMin() / STEPS;
        return span.getCount() == 0 ? List.of() : LongStream.rangeClosed(0, STEPS).mapToObj(i -> local(span.getMin() + i * step)).toList();
    }

    /** Whether the table begins in the repeated hour at the end of DST, and leaves that hour without the clock stepping back. */
    private boolean leavesWithoutStep(long[] times) {
        for (int i = 0; i < times.length; i++) {
            if (!isAtClockChange(times[i])) {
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
    public long roughTime(TextRecord row) {
        return localNanos(columns.reader().apply(row));
    }

    /** Returns the local time in nanoseconds since 1970 as if it were UTC, or {@link #NONE} if there is no valid date. */
    private long localNanos(Stamp stamp) {
        LocalDate date = stamp == null ? null : stamp.date(order.order());
        return date == null ? NONE : date.toEpochDay() * DAY + Math.max(0, stamp.nanoOfDay());
    }

    @Override
    public long of(TextRecord row, String series, Supplier<String> content) throws OpenQuestions {
        Stamp stamp = columns.reader().apply(row);
        long localNanos = localNanos(stamp);
        if (localNanos == NONE) {
            return NONE;
        }
        ZoneId own = isForced || stamp.zone().isEmpty() ? zone : zoneOfCell(stamp.zone());
        if (own == null) {
            throw new OpenQuestions(List.of(OpenQuestion.zone("the time in line " + row.line() + " has a missing or ambiguous time zone")));
        }
        usesGiven = usesGiven || (stamp.zone().isEmpty() && isZoneGiven);
        ZoneOffset offset = own instanceof ZoneOffset fixed ? fixed : offset(own, localNanos, stamp.hasClock(), row, series, content);
        return localNanos - offset.getTotalSeconds() * Stamp.SECOND;
    }

    private ZoneId zoneOfCell(String text) {
        if (cellZones.size() > MAX_ZONES) {
            cellZones.clear();
        }
        return cellZones.computeIfAbsent(text, name -> {
            List<ZoneId> meanings = ZoneNames.find(name);
            return meanings.size() == 1 ? Optional.of(meanings.get(0)) : given.map(user -> TableZone.disambiguate(meanings, user));
        }).orElse(null);
    }

    private ZoneOffset offset(ZoneId own, long localNanos, boolean hasClock, TextRecord row, String series, Supplier<String> content)
            throws OpenQuestions {
        if (clocks.size() > MAX_CLOCKS) {
            clocks.clear();
        }
        LocalClock clock = clocks.computeIfAbsent(series, name -> new LocalClock(descending, beginsAfterStep));
        long day = Math.floorDiv(localNanos, DAY);
        if (cachedDay.day() != day || !cachedDay.zone().equals(own)) {
            cachedDay = DayOffset.of(own, day);
        }
        LocalDateTime time = cachedDay.offset() == null ? local(localNanos) : null;
        ZoneOffsetTransition change = time == null ? null : own.getRules().getTransition(time);
        if (change == null || !hasClock) {
            LocalClock.Step step = clock.pass(localNanos);
            if (step != LocalClock.Step.AS_EXPECTED) {
                reportMissedStep(step, own, localNanos, row);
            }
            return time == null ? cachedDay.offset() : own.getRules().getOffset(time);
        }
        if (change.isOverlap()) {
            return clock.passRepeatedHour(localNanos, change, content.get());
        }
        if (!own.equals(given.orElse(null))) {
            return change.getOffsetBefore();
        }
        String option = isForced ? ImportOptions.FORCED_ZONE : ImportOptions.ZONE;
        throw new OpenQuestions(List.of(OpenQuestion.choice("the time " + time + " in line " + row.line() + " does not exist in " + own
                + ", so the logger did not change to summer time", "give the logger's UTC offset, such as " + option + " "
                + change.getOffsetBefore(), List.of(change.getOffsetBefore(), change.getOffsetAfter()).stream()
                        .map(offset -> new OpenQuestion.Choice(TableZone.name(offset), option, offset.getId())).toList())));
    }

    /** Asks if the rows show that the logger ignores daylight saving time. If they only fail to show the opposite, a note is enough. */
    private void reportMissedStep(LocalClock.Step step, ZoneId own, long localNanos, TextRecord row) throws OpenQuestions {
        String cause = "summer time ends before line " + row.line() + ", but the times in the file do not go back";
        if (step == LocalClock.Step.MISSING && own.equals(given.orElse(null)) && !isZoneConfirmed) {
            Instant dayBefore = local(localNanos).minusDays(1).toInstant(ZoneOffset.UTC);
            throw new OpenQuestions(List.of(questionAboutAutumn(cause, own, own.getRules().nextTransition(dayBefore))));
        }
        if (!hasNotedStep) {
            hasNotedStep = true;
            findings.note(cause + ": if the logger uses the same UTC offset all year, give that offset as --time-zone");
        }
    }

    private OpenQuestion questionAboutAutumn(String cause, ZoneId own, ZoneOffsetTransition change) {
        String option = isZoneGiven ? ImportOptions.ZONE : ImportOptions.FORCED_ZONE; // The file's own zone overrides --time-zone.
        ZoneOffset winter = change.getOffsetAfter();
        ZoneOffset summer = change.getOffsetBefore();
        return OpenQuestion.choice(cause + ", so the logger may ignore daylight saving time",
                "give " + option + ' ' + winter + " if it keeps winter time all year, "
                        + option + ' ' + summer + " if it keeps summer time, or "
                        + ImportOptions.FORCED_ZONE + ' ' + own + " if it changes its clock",
                List.of(new OpenQuestion.Choice("it keeps winter time, " + TableZone.name(winter), option, winter.getId()),
                        new OpenQuestion.Choice("it keeps summer time, " + TableZone.name(summer), option, summer.getId()),
                        new OpenQuestion.Choice("it changes its clock", ImportOptions.FORCED_ZONE, own.getId())));
    }

    @Override
    public boolean isDateOnly() {
        return isDateOnly;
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
                + "; " + zoneText;
    }
}
