package sensornet.monitor.notify.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.domain.health.DegradedHosts;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.Delivery.Send;
import sensornet.monitor.notify.delivery.SendResult.Verdict;
import sensornet.monitor.notify.message.Errand;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookFullException;

/**
 * Schedules this host's background requests: those of each {@link BackgroundTask}, connection checks, and quota queries.
 *
 * <p>Hosts take turns at a task as they do at a channel, but each task has its own {@link Turn}. So if a daily summary fails, only that
 * task's turn moves on or pauses, and alarms are not delayed, except by a {@link SharedPause}.
 */
final class TaskScheduler {
    private static final String TURN = "notify.turn";
    private static final long FULL_MS = 1_000;
    private static final long FORGET_MS = 60_000;
    /** A stream of button taps counts as working if it has not failed within this time. */
    private static final long OPEN_MS = 25_000;
    /** Tasks back off longer than alarms by these factors: retries use requests that alarms need, and refusals tend to persist. */
    private static final int BACKOFF_FACTOR = 2;
    private static final int REFUSED_BACKOFF_FACTOR = 30;
    private static final int MAX_EDITS = 500;
    /** The interval between the checks of different ntfy topics. A server allows few requests at a time, and alarms need them. */
    private static final long STAGGER_MS = 15_000;

    final RepeatTask repeats = new RepeatTask();
    private final Logbook logbook;
    private final DegradedHosts degraded;
    private final DarkMessageTask dark;
    private final List<BackgroundTask> tasks;
    private final Map<String, LocalChannel> localChannels = new HashMap<>();
    private final Map<String, QuotaWatch> quotas = new LinkedHashMap<>();
    private final Map<String, ConnectionCheck> checks = new LinkedHashMap<>();
    /** The scheduler for each person's entry in {@link #checks}, by channel id. */
    private final Map<String, PersonCheck> peopleChecks = new LinkedHashMap<>();
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private final KindReader<Turn> turnReader = new KindReader<>(TURN, Turn::of);
    private final KindReader<DoneMark> markReader = new KindReader<>(DoneMark.KIND, DoneMark::of);
    private final KindReader<SendFault> faultReader = new KindReader<>(SendFault.KIND, SendFault::of);
    private List<Seen<Turn>> turns = List.of();
    /** The host rotation of each task that has work, by task key. */
    private final Map<String, HostRotation> rotations = new HashMap<>();
    private long offer;

    /** A task on a channel of this host. */
    private static final class Job {
        final String key;
        final BackgroundTask task;
        final LocalChannel local;
        final Takeover takeover = new Takeover();
        /** The request in progress, or null. */
        Send running;
        long begunAt;
        boolean isCancelled;
        int failures;
        long notBefore = Long.MIN_VALUE;
        /** The edits that a full logbook rejected. The job pauses until they are written, or it would repeat its work. */
        List<Edit> unrecorded = List.of();

        Job(String key, BackgroundTask task, LocalChannel local) {
            this.key = key;
            this.task = task;
            this.local = local;
        }

        boolean listens() {
            return task instanceof ButtonListenerTask;
        }
    }

    TaskScheduler(Logbook logbook, Predicate<String> silenced, LongUnaryOperator allWellAt) {
        this.logbook = logbook;
        degraded = new DegradedHosts(logbook);
        dark = new DarkMessageTask(allWellAt);
        tasks = List.of(new ButtonListenerTask(), dark, new MemoTask(), new DrillTask(logbook, silenced),
                new PushoverEmergencyTask(silenced), repeats);
    }

    void add(LocalChannel local) {
        localChannels.put(local.spec.id(), local);
        long staggerMs = local.spec.kind() == Kind.NTFY ? quotas.size() * STAGGER_MS : 0;
        checks.put(local.spec.id(), new ConnectionCheck(logbook, local, staggerMs));
        if (local.spec.kind() == Kind.NTFY) {
            quotas.put(local.spec.id(), new QuotaWatch(local));
        }
        for (BackgroundTask task : tasks) {
            String key = task.key(local.spec, local.traits);
            if (key != null) {
                jobs.putIfAbsent(key, new Job(key, task, local));
            }
        }
    }

    void addPerson(LocalChannel local, LocalChannel base) {
        add(local);
        if (checks.containsKey(base.spec.id())) {
            peopleChecks.put(local.spec.id(), new PersonCheck(local, checks.get(local.spec.id()), checks.get(base.spec.id())));
        }
    }

    /** Removes a channel with its tasks and checks. Do not call {@link #finished} for its requests afterwards. */
    void remove(LocalChannel local) {
        localChannels.remove(local.spec.id());
        checks.remove(local.spec.id());
        peopleChecks.remove(local.spec.id());
        quotas.remove(local.spec.id());
        jobs.values().removeIf(job -> job.local == local);
    }

    /** Reads the tasks' logbook entries, and adds the faults, marks, findings and task failures to {@code state}. */
    void read(DeliveryState state, BackgroundTask.LogbookRead reading) {
        turns = reading.of(turnReader);
        reading.of(faultReader).forEach(state::add);
        // Read marks before memos. A mark is removed after its memo, so the cleanup cannot make a sent memo look unsent.
        reading.of(markReader).forEach(mark -> state.marks.put(mark.key(), mark));
        tasks.forEach(task -> task.read(reading));
        rotations.clear();
        Map<String, String> channelOf = new TreeMap<>();
        for (Seen<ChannelOffer> host : state.offers) {
            if (!state.isRunning(host.host())) {
                continue;
            }
            for (ChannelOffer.Entry entry : host.value().channels().values()) {
                for (BackgroundTask task : tasks) {
                    String key = task.key(entry.spec(), entry.traits());
                    if (key != null && task.hasWork(state.channels.get(entry.spec().id()), entry.traits(), state, reading.now())) {
                        List<Seen<ChannelOffer>> hosts = rotations.computeIfAbsent(key, k -> new HostRotation()).hosts;
                        if (!hosts.contains(host)) {
                            hosts.add(host);
                        }
                        channelOf.putIfAbsent(key, entry.spec().id());
                    }
                }
            }
        }
        localChannels.values().forEach(local -> dark.delayFinding(local).ifPresent(state.findings::add));
        turns.stream().filter(turn -> rotations.containsKey(turn.key())).forEach(turn -> rotations.get(turn.key()).turn = turn);
        channelOf.forEach((key, channel) -> {
            if (rotations.get(key).isFailing()) {
                state.failedErrands.put(channel, rotations.get(key).failure());
            }
        });
    }

    /** Returns the requests to start now. {@code ownOffer} is the logical clock of this host's {@link ChannelOffer}. */
    List<Send> step(DeliveryState state, long ownOffer, StepTimer timer) {
        offer = ownOffer;
        List<Send> sends = new ArrayList<>();
        for (PersonCheck person : peopleChecks.values()) { // People go first, as they may request a check of their base channel.
            person.next(state, timer).ifPresent(sends::add);
            append(person.answerTests(state, offer, timer.now));
        }
        checks.keySet().stream().filter(id -> !peopleChecks.containsKey(id))
                .forEach(id -> checks.get(id).next(state, timer).ifPresent(sends::add));
        jobs.values().forEach(job -> next(job, state, timer).ifPresent(sends::add));
        quotas.values().forEach(quota -> quota.next(timer).ifPresent(sends::add)); // This runs last, as a job may request the quota.
        if (degraded.sweeps(state.roster)) {
            List<Seen<Turn>> idle = turns.stream().filter(turn -> !rotations.containsKey(turn.key())).toList();
            Stream<Edit> oldTurns = timer.takeDue(idle, turn -> turn.at() + FORGET_MS).stream().map(turn -> Edit.remove(TURN, turn.key()));
            append(Stream.concat(oldTurns, tasks.stream().flatMap(task -> task.sweep(state, timer))).limit(MAX_EDITS).toList());
        }
        return sends;
    }

    private Optional<Send> next(Job job, DeliveryState state, StepTimer timer) {
        if (!job.unrecorded.isEmpty()) {
            job.unrecorded = append(job.unrecorded);
            timer.lookAgainAt(timer.now + FULL_MS);
            return Optional.empty();
        }
        HostRotation rotation = rotations.get(job.key);
        boolean hasTurn = rotation != null && isSelf(rotation.sender(), state);
        if (job.running != null && job.listens()) {
            superviseStream(job, hasTurn, state, timer);
        }
        long readyAt = readyAt(job, rotation, state, timer.now);
        timer.lookAgainAt(readyAt);
        boolean isReady = timer.isDue(readyAt);
        if (isReady && !hasTurn) {
            rotation.hosts.stream().filter(host -> isSelf(host, state)).forEach(self -> standBy(job, rotation, self, state, timer));
            return Optional.empty();
        }
        job.takeover.reset();
        if (!isReady) {
            return Optional.empty();
        }
        job.running = job.task.next(job.local, state, timer)
                .map(errand -> new Send(job.local.spec, List.of(), job.task == repeats ? job.local.repeating : List.of(), errand))
                .orElse(null);
        job.begunAt = timer.now;
        job.isCancelled = false;
        if (job.listens()) {
            timer.lookAgainAt(job.begunAt + OPEN_MS);
        }
        return Optional.ofNullable(job.running);
    }

    private boolean isSelf(Seen<ChannelOffer> host, DeliveryState state) {
        return host.host().equals(state.roster.self()) && host.clock() == offer;
    }

    /** Supervises the open-ended stream of button taps: cancels it if necessary, or records that it works again. */
    private void superviseStream(Job job, boolean hasTurn, DeliveryState state, StepTimer timer) {
        // Also cancel after catching up on an alarm: taps for it were ignored while it was unknown, and a new stream replays them.
        job.isCancelled |= !hasTurn || state.alarms.stream().filter(alarm -> !alarm.isOver()).map(AlarmMessages::first)
                .anyMatch(raised -> raised.at() > job.begunAt && raised.since() < raised.at());
        if (hasTurn && rotations.get(job.key).isFailing()) {
            timer.whenDue(job.begunAt + OPEN_MS, () -> succeeded(job));
        }
    }

    private void standBy(Job job, HostRotation rotation, Seen<ChannelOffer> self, DeliveryState state, StepTimer timer) {
        Optional<Takeover.Owed> owed = job.task.trackOwedWork(job.local, state, timer);
        long at = job.takeover.at(rotation, self, owed.orElseGet(() -> Takeover.suspected(rotation, self, degraded)), timer.now);
        if (owed.isPresent()) {
            job.takeover.askForQuotaBefore(at, job.local, timer);
        }
        timer.whenDue(at, () -> append(List.of(rotation.handedTo(self, timer.now).edit(TURN, job.key))));
    }

    /**
     * Returns the earliest steady time at which the job might run. It waits out its own pause, and then lets alarms go first.
     *
     * @param rotation the task's host rotation, or null if the task has no work
     */
    private static long readyAt(Job job, HostRotation rotation, DeliveryState state, long now) {
        if (job.running != null || rotation == null) {
            return StepTimer.NEVER;
        }
        long pauseEndsAt = Math.max(job.notBefore, Math.max(rotation.backsOffUntil(), rotation.heldUntil(job.local.traits.target())));
        ChannelState channel = state.channels.get(job.local.spec.id()); // This may be null until this host's offer is written.
        if (now < pauseEndsAt || channel == null) {
            return pauseEndsAt;
        }
        long afterOtherPeople = channel.yieldsUntil + SharedPause.ROUND_MS;
        return job.listens() ? afterOtherPeople : Math.max(afterOtherPeople, keptForAlarmsUntil(job.local, channel.rotation));
    }

    /** Returns the steady time until which tasks wait, so that an alarm goes first after a pause that the service demanded. */
    private static long keptForAlarmsUntil(LocalChannel local, HostRotation alarms) {
        return alarms.failure().holdMs() == 0 ? StepTimer.AT_ONCE : alarms.heldUntil(local.traits.target()) + FULL_MS;
    }

    /** Returns the turns of the background tasks, as of the last {@link #read}. */
    List<Seen<Turn>> turns() {
        return turns;
    }

    boolean isCancelled(Send send) {
        return jobs.values().stream().anyMatch(job -> job.isCancelled && send.equals(job.running));
    }

    /** Handles the result of any request. That includes alarms, which update the faults and may start a Pushover emergency. */
    void finished(Send send, SendResult result, long now) {
        ConnectionCheck check = checks.get(send.channel().id());
        if (check != null) { // If a full logbook rejects these edits, the next attempt updates the faults.
            boolean isCheck = send.errand() instanceof Errand.Prove;
            append(isCheck ? check.finished(result, offer, now) : check.observe(send, result, offer, now));
            Optional.ofNullable(peopleChecks.get(send.channel().id())).ifPresent(person -> person.observe(result, isCheck, now));
            if (isCheck) {
                peopleChecks.values().forEach(person -> append(person.applyBaseResult(check, offer, now)));
            }
        }
        if (send.errand() instanceof Errand.AskQuota) {
            quotas.get(send.channel().id()).finished(result);
        } else if (send.errand() != null) {
            jobs.values().stream().filter(job -> send.equals(job.running)).forEach(job -> finished(job, result, now));
        } else if (result.answer() instanceof ServiceAnswer.Emergency emergency && localChannels.containsKey(send.channel().id())) {
            append(List.of(PushoverEmergencyTask.begun(localChannels.get(send.channel().id()).traits.target(), emergency)));
        }
    }

    private void finished(Job job, SendResult result, long now) {
        Errand errand = job.running.errand();
        job.running = null;
        job.task.ended(job.local, result, now);
        if (job.isCancelled) {
            return;
        }
        if (result.isSent()) {
            job.unrecorded = append(job.task.done(job.local, errand, result.answer(), job.begunAt));
            succeeded(job);
            return;
        }
        HostRotation rotation = rotations.getOrDefault(job.key, new HostRotation());
        job.failures = Math.max(rotation.hosts.size() > 1 ? 0 : job.failures, rotation.failure().failures()) + 1;
        int factor = result.verdict() == Verdict.FAILED ? BACKOFF_FACTOR : REFUSED_BACKOFF_FACTOR;
        long backoff = Turn.backoffMs(job.failures, rotation.hosts.size()) * factor;
        job.notBefore = now + Math.max(FULL_MS, Math.max(backoff, Turn.holdMs(result)));
        SendResult named = new SendResult(result.verdict(), result.problem().inTask(job.task.name()), result.retryAfterMs());
        rotation.afterFailure(logbook.roster().self(), job.failures, backoff, named, job.local.traits.target())
                .ifPresent(turn -> job.unrecorded = append(List.of(turn.edit(TURN, job.key))));
    }

    private void succeeded(Job job) {
        job.failures = 0;
        if (rotations.containsKey(job.key) && rotations.get(job.key).isFailing()) {
            append(List.of(Turn.working(logbook.roster().self(), offer).edit(TURN, job.key)));
        }
    }

    /** Appends the edits to the logbook. Returns them if the logbook is full, or else an empty list. */
    private List<Edit> append(List<Edit> edits) {
        try {
            if (!edits.isEmpty()) {
                logbook.append("", edits, outcome -> { });
            }
            return List.of();
        } catch (LogbookFullException e) {
            return edits;
        }
    }
}
