package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.internal.health.DegradedHosts;
import sensornet.internal.message.Errand;
import sensornet.internal.message.ServiceAnswer;
import sensornet.logbook.Edit;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookFullException;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.Delivery.Send;
import sensornet.notify.delivery.SendResult.Verdict;

/**
 * Decides when this host makes the requests that are not about alarms: those of each {@link Duty}, connection checks, and questions
 * about the quota. Hosts take turns at a duty as they do at a channel, but it has a {@link Turn} of its own. So its failures delay no
 * alarm, and it never falls to a member of release 0.3.0.
 */
final class ErrandPlanner {
    private static final String TURN = "notify.turn";
    private static final long FULL_MS = 1_000;
    private static final long FORGET_MS = 60_000;
    /** A stream that has not failed by now is open. */
    private static final long OPEN_MS = 25_000;
    /** Tries use up the requests that alarms need, and a refusal rarely ends by itself. */
    private static final int SLOWER = 2;
    private static final int SLOWER_IF_REFUSED = 30;
    private static final int MAX_EDITS = 500;
    /** Between the proofs of ntfy topics: a server allows few requests at a time, and alarms need them. */
    private static final long STAGGER_MS = 15_000;

    private final Logbook logbook;
    private final DegradedHosts degraded;
    private final DarkDuty dark;
    private final List<Duty> duties;
    private final Map<String, Lane> lanes = new HashMap<>();
    private final Map<String, QuotaWatch> quotas = new LinkedHashMap<>();
    private final Map<String, ChannelProof> proofs = new LinkedHashMap<>();
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private final KindReader<Turn> turnReader = new KindReader<>(TURN, Turn::of);
    private final KindReader<DoneMark> markReader = new KindReader<>(DoneMark.KIND, DoneMark::of);
    private final KindReader<SendFault> faultReader = new KindReader<>(SendFault.KIND, SendFault::of);
    private List<Seen<Turn>> turns = List.of();
    /** Of the duties that have work, by key. */
    private final Map<String, Rota> rotas = new HashMap<>();
    private long offer;

    /** A duty on a channel of this host. */
    private static final class Job {
        final String key;
        final Duty duty;
        final Lane lane;
        final Takeover takeover = new Takeover();
        /** Null unless an errand is under way. */
        Send running;
        long begunAt;
        boolean isCalledOff;
        int failures;
        long notBefore = Long.MIN_VALUE;
        /** What a full logbook did not take. Until it does the job rests, or it would do the same again. */
        List<Edit> unrecorded = List.of();

        Job(String key, Duty duty, Lane lane) {
            this.key = key;
            this.duty = duty;
            this.lane = lane;
        }

        boolean listens() {
            return duty instanceof ListenDuty;
        }
    }

    ErrandPlanner(Logbook logbook, List<Lane> own, Predicate<String> hushed, Predicate<Wake> recording) {
        this.logbook = logbook;
        degraded = new DegradedHosts(logbook);
        dark = new DarkDuty(recording);
        duties = List.of(new ListenDuty(), dark, new MemoDuty(), new EmergencyDuty(hushed));
        for (Lane lane : own) {
            lanes.put(lane.spec.id(), lane);
            proofs.put(lane.spec.id(), new ChannelProof(logbook, lane, lane.spec.kind() == Kind.NTFY ? quotas.size() * STAGGER_MS : 0));
            if (lane.spec.kind() == Kind.NTFY) {
                quotas.put(lane.spec.id(), new QuotaWatch(lane));
            }
            for (Duty duty : duties) {
                String key = duty.key(lane.spec, lane.traits);
                if (key != null) {
                    jobs.putIfAbsent(key, new Job(key, duty, lane));
                }
            }
        }
    }

    boolean proves() {
        return !proofs.isEmpty();
    }

    /** Also adds the faults, the marks, the findings and the failures of errands to the state. */
    void read(DeliveryState state, Duty.Reading reading) {
        turns = reading.of(turnReader);
        reading.of(faultReader).forEach(state::add);
        // A mark is removed after its memo: in this order no memo is seen without it.
        reading.of(markReader).forEach(mark -> state.marks.put(mark.key(), mark));
        duties.forEach(duty -> duty.read(reading));
        rotas.clear();
        Map<String, String> channelOf = new TreeMap<>();
        for (Seen<ChannelOffer> host : state.offers) {
            for (ChannelOffer.Entry entry : host.value().channels().values()) {
                for (Duty duty : state.isRunning(host.host()) && !entry.isOfEarlierRelease() ? duties : List.<Duty>of()) {
                    String key = duty.key(entry.spec(), entry.traits());
                    if (key != null && duty.hasWork(state.channels.get(entry.spec().id()), entry.traits(), state, reading.now())) {
                        List<Seen<ChannelOffer>> hosts = rotas.computeIfAbsent(key, k -> new Rota()).hosts;
                        if (!hosts.contains(host)) {
                            hosts.add(host);
                        }
                        channelOf.putIfAbsent(key, entry.spec().id());
                    }
                }
            }
        }
        lanes.values().forEach(lane -> dark.delay(lane).ifPresent(state.findings::add));
        turns.stream().filter(turn -> rotas.containsKey(turn.key())).forEach(turn -> rotas.get(turn.key()).turn = turn);
        channelOf.forEach((key, channel) -> {
            if (rotas.get(key).isFailing()) {
                state.failedErrands.put(channel, rotas.get(key).failure());
            }
        });
    }

    /** @param ownOffer the clock of this host's offer */
    List<Send> step(DeliveryState state, long ownOffer, Wake wake) {
        offer = ownOffer;
        List<Send> sends = new ArrayList<>();
        proofs.values().forEach(proof -> proof.next(state, wake).ifPresent(sends::add));
        jobs.values().forEach(job -> next(job, state, wake).ifPresent(sends::add));
        quotas.values().forEach(quota -> quota.next(wake).ifPresent(sends::add)); // last, since a job may have asked for it
        if (degraded.sweeps(state.roster)) {
            Stream<Edit> idle = turns.stream().filter(turn -> !rotas.containsKey(turn.key()) && wake.hasCome(turn.at() + FORGET_MS))
                    .map(turn -> Edit.remove(TURN, turn.key()));
            append(Stream.concat(idle, duties.stream().flatMap(duty -> duty.sweep(state, wake))).limit(MAX_EDITS).toList());
        }
        return sends;
    }

    private Optional<Send> next(Job job, DeliveryState state, Wake wake) {
        if (!job.unrecorded.isEmpty()) {
            job.unrecorded = append(job.unrecorded);
            wake.schedule(wake.now + FULL_MS);
            return Optional.empty();
        }
        Rota rota = rotas.get(job.key);
        boolean hasTurn = rota != null && isSelf(rota.sender(), state);
        if (job.running != null && job.listens()) {
            watchStream(job, hasTurn, state, wake);
        }
        boolean isReady = job.running == null && rota != null && hasPauseEnded(job, rota, state, wake);
        if (isReady && !hasTurn) {
            rota.hosts.stream().filter(host -> isSelf(host, state)).forEach(self -> standBy(job, rota, self, state, wake));
            return Optional.empty();
        }
        job.takeover.rest();
        if (!isReady) {
            return Optional.empty();
        }
        job.running = job.duty.next(job.lane, state, wake).map(errand -> new Send(job.lane.spec, List.of(), List.of(), errand))
                .orElse(null);
        job.begunAt = wake.now;
        job.isCalledOff = false;
        if (job.listens()) {
            wake.schedule(job.begunAt + OPEN_MS);
        }
        return Optional.ofNullable(job.running);
    }

    private boolean isSelf(Seen<ChannelOffer> host, DeliveryState state) {
        return host.host().equals(state.roster.self()) && host.clock() == offer;
    }

    /** The stream of taps is a request that does not end by itself. This calls it off if need be, or records that it works. */
    private void watchStream(Job job, boolean hasTurn, DeliveryState state, Wake wake) {
        // A host that was behind has ignored the taps for alarms that it did not know. A new stream replays them.
        job.isCalledOff |= !hasTurn || state.alarms.stream().filter(alarm -> !alarm.isOver()).map(AlarmMessages::first)
                .anyMatch(raised -> raised.at() > job.begunAt && raised.since() < raised.at());
        if (hasTurn && rotas.get(job.key).isFailing() && wake.hasCome(job.begunAt + OPEN_MS)) {
            succeeded(job);
        }
    }

    private void standBy(Job job, Rota rota, Seen<ChannelOffer> self, DeliveryState state, Wake wake) {
        Optional<Takeover.Owed> owed = job.duty.owed(job.lane, state, wake);
        long at = job.takeover.at(rota, self, owed.orElseGet(() -> Takeover.suspected(rota, self, degraded)), wake.now);
        if (owed.isPresent()) {
            job.takeover.askForQuotaBefore(at, job.lane, wake);
        }
        if (wake.hasCome(at)) {
            append(List.of(rota.handedTo(self, wake.now).edit(TURN, job.key)));
        }
    }

    private static boolean hasPauseEnded(Job job, Rota rota, DeliveryState state, Wake wake) {
        long endsAt = Math.max(job.notBefore, Math.max(rota.backsOffUntil(), rota.heldUntil(job.lane.traits.target())));
        return wake.hasCome(endsAt) && (job.listens() || wake.hasCome(keptForAlarmsUntil(job.lane, state)));
    }

    /** After a pause that the service has asked for, a waiting alarm gets the first request. */
    private static long keptForAlarmsUntil(Lane lane, DeliveryState state) {
        ChannelState channel = state.channels.get(lane.spec.id()); // null while the logbook has not taken this host's offer
        Rota alarms = channel == null ? new Rota() : channel.rota;
        return alarms.failure().holdMs() == 0 ? Long.MIN_VALUE : alarms.heldUntil(lane.traits.target()) + FULL_MS;
    }

    boolean isCalledOff(Send send) {
        return jobs.values().stream().anyMatch(job -> job.isCalledOff && send.equals(job.running));
    }

    /** Any request has ended: the answer to an alarm may begin a duty. */
    void finished(Send send, SendResult result, long now) {
        ChannelProof proof = proofs.get(send.channel().id());
        if (proof != null) { // what a full logbook does not take, the next try writes
            append(send.errand() instanceof Errand.Prove ? proof.finished(result, offer, now) : proof.observe(send, result, offer, now));
        }
        if (send.errand() instanceof Errand.AskQuota) {
            quotas.get(send.channel().id()).finished(result);
        } else if (send.errand() != null) {
            jobs.values().stream().filter(job -> send.equals(job.running)).forEach(job -> finished(job, result, now));
        } else if (result.answer() instanceof ServiceAnswer.Emergency emergency && lanes.containsKey(send.channel().id())) {
            append(List.of(EmergencyDuty.begun(lanes.get(send.channel().id()).traits.target(), emergency)));
        }
    }

    private void finished(Job job, SendResult result, long now) {
        Errand errand = job.running.errand();
        job.running = null;
        if (job.isCalledOff) {
            return;
        }
        if (result.isSent()) {
            job.unrecorded = append(job.duty.done(job.lane, errand, result.answer(), job.begunAt));
            succeeded(job);
            return;
        }
        Rota rota = rotas.getOrDefault(job.key, new Rota());
        job.failures = Math.max(rota.hosts.size() > 1 ? 0 : job.failures, rota.failure().failures()) + 1;
        long backoff = Turn.backoffMs(job.failures, rota.hosts.size()) * (result.verdict() == Verdict.FAILED ? SLOWER : SLOWER_IF_REFUSED);
        job.notBefore = now + Math.max(FULL_MS, Math.max(backoff, Turn.holdMs(result)));
        SendResult named = new SendResult(result.verdict(), job.duty.name() + ": " + result.problem(), result.retryAfterMs());
        rota.afterFailure(logbook.roster().self(), job.failures, backoff, named, job.lane.traits.target())
                .ifPresent(turn -> job.unrecorded = append(List.of(turn.edit(TURN, job.key))));
    }

    private void succeeded(Job job) {
        job.failures = 0;
        if (rotas.containsKey(job.key) && rotas.get(job.key).isFailing()) {
            append(List.of(Turn.working(logbook.roster().self(), offer).edit(TURN, job.key)));
        }
    }

    /** Returns what the logbook did not take. */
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
