package sensornet.monitor.alarm;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import sensornet.feed.CommittedReading;
import sensornet.feed.ImportedRows;
import sensornet.http.AlarmService;
import sensornet.monitor.alarm.notice.AlarmBoard;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.alarm.rule.Lookback;
import sensornet.monitor.alarm.rule.Now;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.SensorNames;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Delivery;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.MemoryLogbooks;

/** Hosts a, b and c with one webhook, on virtual time that begins at 03:00 UTC. The first host of a view is its watcher. */
public final class AlarmGroup {
    static final long BEGIN = Instant.parse("2026-11-02T03:00:00Z").toEpochMilli();
    public static final long SECOND = 1_000;
    public static final long MINUTE = 60 * SECOND;
    static final long HOUR = 60 * MINUTE;

    private record Source(String host, String quantity, double value) {
    }

    final Map<String, Long> clockErrors = new HashMap<>();
    final Map<String, String> diskWarnings = new HashMap<>();
    final Set<String> withoutKeepData = new HashSet<>();
    /** The hosts whose requests get no answer. */
    final Set<String> offline = new HashSet<>();
    /** The channels whose requests get no answer. */
    final Set<String> unreachable = new HashSet<>();
    /** Whether a host that is off gets the readings at once. Otherwise it gets them at the next {@link #merge}. */
    boolean recordsWhileOff = true;
    /** As a relay might that passes on only messages. */
    boolean failsChecks;
    /** Whether the ntfy channels of the hosts that start from now on have buttons. */
    boolean hasButtons;
    /** What an ntfy server says of its daily quota. */
    double quotaLeft = 1;
    /** Is told of each request that arrives. */
    Consumer<Delivery.Send> onArrival = send -> { };
    /** Gets each reading that reaches a running host, with that host's id. */
    BiConsumer<String, CommittedReading> onReading = (host, reading) -> { };
    public final List<Notice> received = new ArrayList<>();
    final List<Delivery.Send> sends = new ArrayList<>();
    List<ChannelSpec> channels = List.of(ChannelSpec.of("ops", ChannelSpec.Kind.WEBHOOK, 0));
    SensorNames names = new SensorNames() { };
    /** Gives a host its names, which may follow its logbook. */
    Function<Logbook, SensorNames> namesIn = logbook -> names;
    ImportedRows imported = ImportedRows.NONE;

    private final Map<String, AlarmMember> running = new LinkedHashMap<>();
    private final Map<String, MemoryReadings> records = new HashMap<>();
    private final Map<String, Source> sources = new LinkedHashMap<>();
    public final MemoryLogbooks logbooks = new MemoryLogbooks(() -> wall(this.acting));
    /** What each side of a cut has missed. */
    private final List<Runnable> missed = new ArrayList<>();
    private String acting = "";
    private long time;
    private int taken;

    public AlarmGroup start(String... ids) {
        List.of(ids).forEach(this::boot);
        view(running.keySet().toArray(String[]::new));
        return this;
    }

    /** It meets nobody. */
    void restartAlone(String id) {
        boot(id);
        view(id);
    }

    private void boot(String id) {
        long started = time;
        running.put(id, new AlarmMember(logbooks.restart(id, true), lookback(id),
                new OwnHost(!withoutKeepData.contains(id), !withoutKeepData.contains(id), () -> diskWarnings.get(id)), channels, hasButtons,
                () -> new Now(time - started, wall(id))));
    }

    Lookback lookback(String id) {
        return new Lookback(records.computeIfAbsent(id, host -> new MemoryReadings()), imported, namesIn.apply(logbooks.host(id)));
    }

    /** The others do not notice before {@link #view}. */
    public void freeze(String... ids) {
        for (String id : ids) {
            running.remove(id);
            logbooks.restart(id, true);
        }
    }

    void kill(String... ids) {
        freeze(ids);
        view(running.keySet().toArray(String[]::new));
    }

    void view(String... ids) {
        logbooks.view(ids);
        settle();
    }

    /** Two views at once. */
    void cut(List<String> one, List<String> other) {
        logbooks.view(one, true);
        logbooks.view(other, true);
        settle();
    }

    /** One view again, and each side gets the readings of the other. */
    void merge(String... ids) {
        view(ids);
        missed.forEach(Runnable::run);
        missed.clear();
        settle();
    }

    /** Hands over the older half of the missed readings, as in the middle of a slow merge. */
    void deliverHalfOfTheMissedRows() {
        deliverMissedRows(missed.size() / 2);
    }

    /** Hands over the oldest missed readings. A reading counts once for each host that has missed it. */
    void deliverMissedRows(int count) {
        List<Runnable> oldest = missed.subList(0, count);
        oldest.forEach(Runnable::run);
        oldest.clear();
    }

    void belowQuorum(String... ids) {
        logbooks.view(List.of(ids), false);
        settle();
    }

    long wall(String host) {
        return BEGIN + time + clockErrors.getOrDefault(host, 0L);
    }

    AlarmMember member(String id) {
        return running.get(id);
    }

    /** From now on the sensor reports that temperature every ten seconds, from host c. */
    void reports(String sensor, double value) {
        reports("c", sensor, Rule.TEMPERATURE, value);
    }

    public void reports(String host, String sensor, String quantity, double value) {
        sources.put(sensor, new Source(host, quantity, value));
        record(host, sensor, wall(host), quantity, value);
        settle();
    }

    void stops(String sensor) {
        sources.remove(sensor);
    }

    /** One reading reaches every member of that host's view; nobody steps yet. */
    void record(String host, String sensor, long at, String quantity, double value) {
        if (running.containsKey(host) && member(host).logbook.roster().recording()) {
            List<String> view = member(host).logbook.roster().members();
            records.forEach((id, record) -> {
                Runnable deliver = () -> {
                    CommittedReading reading = record.add(host, sensor, at, quantity, value);
                    if (running.containsKey(id) && !imported.contains(sensor, at)) {
                        member(id).take(reading);
                        onReading.accept(id, reading);
                    }
                };
                if (view.contains(id) || (recordsWhileOff && !running.containsKey(id))) {
                    deliver.run();
                } else {
                    missed.add(deliver);
                }
            });
        }
    }

    public void run(long ms) {
        for (long end = time + ms; time < end; ) {
            long next = Math.min(end, (time / (10 * SECOND) + 1) * 10 * SECOND);
            for (AlarmMember member : running.values()) {
                next = Math.min(next, time + Math.min(HOUR, member.dueAt() - member.now().steady()));
            }
            time = Math.max(time + 1, next);
            if (time % (10 * SECOND) == 0) {
                sources.forEach((sensor, source) -> record(source.host(), sensor, wall(source.host()), source.quantity(), source.value()));
            }
            settle();
        }
    }

    /** No process runs meanwhile. */
    public void pause(long ms) {
        time += ms;
    }

    void settle() {
        for (int round = 0; round < 300; round++) {
            logbooks.settle();
            List<String> due = running.keySet().stream().filter(id -> member(id).dueAt() <= member(id).now().steady()).toList();
            if (due.isEmpty()) {
                return;
            }
            for (String id : due) {
                acting = id;
                member(id).run().forEach(send -> answer(id, send));
            }
        }
        throw new AssertionError("the members never come to rest");
    }

    private void answer(String host, Delivery.Send send) {
        if (offline.contains(host) || unreachable.contains(send.channel().id())
                || (failsChecks && send.errand() instanceof Errand.Prove)) {
            member(host).finished(send, SendResult.failed(SendProblem.UNREACHABLE));
            return;
        }
        received.addAll(send.notices());
        sends.add(send);
        onArrival.accept(send);
        if (send.errand() instanceof Errand.AskQuota) {
            member(host).finished(send, new SendResult(new ServiceAnswer.Quota(quotaLeft)));
        } else if (send.errand() instanceof Errand.Tell tell && tell.memo().isDrill()) {
            member(host).finished(send, new SendResult(new ServiceAnswer.Taken(wall(""))));
        } else if (!(send.errand() instanceof Errand.Listen)) { // a stream stays open
            member(host).finished(send, SendResult.SENT);
        }
    }

    String ask(String host, AlarmService.Request request) throws RuleException {
        acting = host;
        AlarmDesk.Accepted accepted = request.put(new AlarmDesk(member(host).watcher), member(host).now());
        if (!accepted.edits().isEmpty()) {
            member(host).logbook.append("anna", accepted.edits(), outcome -> { });
        }
        settle();
        return accepted.text();
    }

    /** At the first host that runs. */
    String ask(AlarmService.Request request) throws RuleException {
        return ask(running.keySet().iterator().next(), request);
    }

    public String add(String rule) throws RuleException {
        return ask((desk, now) -> desk.put(null, rule, null, now));
    }

    AlarmBoard board(String host) {
        return member(host).watcher.board(member(host).now());
    }

    /** The messages since the last call, each as its state and sentence. */
    List<String> news() {
        List<String> news = received.subList(taken, received.size()).stream().map(n -> n.state().word() + ": " + n.text()).toList();
        taken = received.size();
        return news;
    }

    /** Returns the text of each message that has raised an alarm about a value. */
    List<String> valueAlarms() {
        return received.stream().filter(notice -> notice.state() == Notice.State.RAISED && !notice.rule().endsWith("silent"))
                .filter(notice -> !notice.sensor().isEmpty()).map(Notice::text).toList();
    }
}
