package sensornet.monitor.summary;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.domain.choice.GroupSetting;
import sensornet.domain.health.FindingList;
import sensornet.domain.quantity.TemperatureScale;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.catalog.CatalogDesk;
import sensornet.monitor.export.RequestOptions;
import sensornet.monitor.notify.Notifier;
import sensornet.monitor.notify.message.SummaryHooks;
import sensornet.monitor.report.ReportRequest;
import sensornet.monitor.report.ReportSource;
import sensornet.monitor.report.SensorReport;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.Roster;

/** Runs the {@link SummaryTimer} on the {@code summary} thread, so that reading a month of history does not delay alarms. */
public final class Summaries implements SummaryHooks, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Summaries.class);
    private static final long RETRY_MS = 5_000;
    private static final long REPAIR_MS = 2_000;
    /** After encoding for email, a report of this size stays below the 10 MB limit of many servers. */
    private static final int MAX_REPORT_BYTES = 7 << 20;

    private final RateLimitedLog limited = new RateLimitedLog(LOG);
    private final Semaphore work = new Semaphore(0);
    private final Logbook logbook;
    private final Supplier<ReportSource> history;
    private final Supplier<FindingList> findings;
    private final Notifier notifier;
    private volatile boolean stopping;

    /** @param history supplies an up-to-date view of the history on each call */
    public Summaries(Logbook logbook, Supplier<ReportSource> history, Supplier<FindingList> findings, Notifier notifier) {
        this.logbook = logbook;
        this.history = history;
        this.findings = findings;
        this.notifier = notifier;
    }

    /** Starts the summary thread. Call this before the notifier starts. */
    public void start() {
        notifier.serve(this);
        logbook.addListener(new Logbook.Listener() {
            @Override
            public void onEvent(LogbookEvent event) {
                if (SummaryTimer.dependsOn(event.kind())) {
                    work.release();
                }
            }

            @Override
            public void onRoster(Roster roster) {
                work.release();
            }
        });
        Threads.start("summary", this::run);
    }

    private void run() {
        SummaryTimer timer = new SummaryTimer(logbook, drills(), this::compose);
        try {
            while (!stopping) {
                if (work.tryAcquire(step(timer), TimeUnit.MILLISECONDS)) {
                    work.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long step(SummaryTimer timer) {
        try {
            return timer.step(new Now(System.nanoTime() / 1_000_000, System.currentTimeMillis()));
        } catch (CancellationException e) {
            return 0;
        } catch (RuntimeException e) { // The logbook may be full, for example. An uncaught exception would stop the peer.
            limited.warn("fault", "Summaries are delayed: " + e, e);
            return RETRY_MS;
        }
    }

    /** Composes the summary, or an error message if the history is unreadable, since a missing summary could go unnoticed. */
    private SummaryText compose(SummarySchedule schedule, LocalDate day) {
        String heading = switch (schedule.frequency()) {
            case DAILY -> "Daily summary";
            case WEEKLY -> "Weekly summary";
            case MONTHLY -> "Monthly summary";
        };
        try {
            return RetryAfterRepair.read(REPAIR_MS, () -> text(heading, schedule.start(day), schedule.end(day), schedule.zone()));
        } catch (IOException | UncheckedIOException e) {
            if (stopping) {
                throw new CancellationException("the next host writes it");
            }
            return new SummaryText(heading + ": not available", logbook.roster().self() + " could not read its history (" + e.getMessage()
                    + "): see the dashboard, and run peer doctor on that host.");
        }
    }

    /** Summarizes the last 24 hours, in the first schedule's time zone, or in this host's if there is no schedule. */
    public SummaryText lastDay() throws IOException {
        long now = System.currentTimeMillis();
        return text("Last 24 hours", now - Duration.ofDays(1).toMillis(), now,
                book().schedules().stream().map(each -> each.schedule().zone()).findFirst().orElse(ZoneId.systemDefault()));
    }

    private SummaryText text(String heading, long from, long to, ZoneId zone) throws IOException {
        String title = GroupSetting.TITLE.valueIn(logbook);
        TemperatureScale scale = GroupSetting.scale(logbook);
        return SummaryText.of(heading + (title.isEmpty() ? "" : " of " + title),
                new SummarySurvey(history.get(), from, to, zone).facts(findings.get()), zone, scale);
    }

    public SummaryBook book() {
        return new SummaryBook(logbook);
    }

    public DrillBook drills() {
        return DrillBook.of(logbook, notifier);
    }

    public CatalogDesk.Decision add(String schedule) {
        return book().add(schedule, notifier.channelNames(), notifier.channels(), System.currentTimeMillis());
    }

    /** @param token the report's month and time zone, separated by a space */
    @Override
    public Attachment attachment(String token) throws IOException {
        return RetryAfterRepair.read(REPAIR_MS, () -> report(token));
    }

    private Attachment report(String token) throws IOException {
        String month = token.replaceFirst(" .*", "");
        ReportSource source = history.get();
        RequestOptions options = new RequestOptions(Map.of("month", List.of(month), RequestOptions.ZONE,
                List.of(token.replaceFirst(".* ", ""))));
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        new SensorReport(ReportRequest.of(options, source.now()), source).writeTo(new FilterOutputStream(page) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (page.size() + length > MAX_REPORT_BYTES) {
                    throw new IOException("the report is larger than " + (MAX_REPORT_BYTES >> 20) + " MiB");
                }
                page.write(bytes, offset, length);
            }
        });
        return new Attachment("report-" + month + ".html", page.toString(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized boolean checked(String key, String by, long timeMs) {
        List<Edit> edits = book().tap(key, by, timeMs);
        if (!edits.isEmpty()) {
            logbook.append(by, edits, outcome -> { });
        }
        return !edits.isEmpty();
    }

    @Override
    public void close() {
        stopping = true;
        work.release();
    }
}
