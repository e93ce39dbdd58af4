package sensornet.notify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sensornet.alarm.Notice;
import sensornet.base.Internal;
import sensornet.base.RateLimitedLog;
import sensornet.base.Threads;
import sensornet.internal.choice.GroupSetting;
import sensornet.internal.health.Finding;
import sensornet.internal.message.ChannelTraits;
import sensornet.internal.message.Errand;
import sensornet.internal.message.SensorLabel;
import sensornet.internal.message.SummaryHooks;
import sensornet.internal.message.WatchedSite;
import sensornet.logbook.Logbook;
import sensornet.logbook.LogbookEvent;
import sensornet.logbook.Roster;
import sensornet.notify.channel.Sender;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.notify.delivery.Delivery;
import sensornet.notify.delivery.Delivery.Send;
import sensornet.notify.delivery.DeliveryState;
import sensornet.notify.delivery.Person;
import sensornet.notify.delivery.SendResult;

/**
 * Runs {@link Delivery} on the thread {@code notify}, and each request on a thread {@code notify-<channel>} of its own, so that a
 * channel that hangs delays no other. Any thread may call it. Every peer runs one, also without channels: it may be the one that
 * removes old messages from the logbook.
 */
public final class Notifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);
    /** How long a stop waits for requests under way. One that is not recorded is sent again by the next host. */
    private static final long STOP_MS = 2_000;
    private static final long AFTER_FAULT_MS = 5_000;
    private static final int MAX_HUNG = 16;

    private final RateLimitedLog limited = new RateLimitedLog(LOG);
    private final Logbook logbook;
    private final Delivery delivery;
    private final Predicate<String> hushed;
    private final ChannelRequest.Surroundings around;
    private final NotifySettings settings;
    private final Map<ChannelRequest, Thread> requests = new ConcurrentHashMap<>();
    /** At most one for each channel and task. */
    private final Queue<Ended> ended = new ConcurrentLinkedQueue<>();
    /** The threads of requests that were given up. */
    private final Queue<Thread> hung = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean hasStepped = new AtomicBoolean();
    private final Semaphore work = new Semaphore(0);
    private final long origin = System.nanoTime();
    /** By channel id. The map is replaced when people change. */
    private volatile Map<String, Sender> senders = Map.of();
    private volatile DeliveryState state = DeliveryState.empty();
    private volatile SummaryHooks summaries;
    private volatile Thread thread;
    private volatile boolean stopping;

    private record Ended(ChannelRequest request, SendResult result) {
    }

    /**
     * The three functions are called with no lock held.
     *
     * @param hushed whether the alarm with that id is acknowledged or snoozed now
     * @param link the address of this peer's page, or empty if other machines cannot reach it
     * @param recording false while the group has its quorum and still records nothing; then there is no ping
     */
    public Notifier(NotifySettings settings, Logbook logbook, Predicate<String> hushed, Supplier<String> link, BooleanSupplier recording) {
        this(settings, logbook, hushed, link, recording, null);
    }

    /** With a site it also serves buttons, {@code dark=} and memos. */
    public Notifier(NotifySettings settings, Logbook logbook, Predicate<String> hushed, Supplier<String> link, BooleanSupplier recording,
            WatchedSite site) {
        this.logbook = logbook;
        this.hushed = hushed;
        around = new ChannelRequest.Surroundings(site == null ? "" : site.group(), link, new TapHandler(logbook, site, () -> summaries),
                () -> summaries, site == null ? id -> SensorLabel.NONE : site::label, this::ringing,
                site == null ? List::of : site::lastValues, () -> GroupSetting.TITLE.valueIn(logbook));
        this.settings = settings;
        senders = sendersWith(Map.of());
        Map<String, ChannelTraits> traits = new HashMap<>();
        senders.forEach((id, sender) -> traits.put(id, sender.traits()));
        delivery = new Delivery(logbook, settings.specs(), site == null ? Map.of() : traits, hushed, recording);
    }

    /** Gives summaries their attachment and their button. */
    public void serve(SummaryHooks hooks) {
        summaries = hooks;
    }

    /** Nothing is sent while this is false. Call this before {@link #start}, and {@link #wake} when it has become true. */
    public void sendOnlyIf(BooleanSupplier condition) {
        delivery.sendOnlyIf(condition);
    }

    /** See {@link Delivery#repeatIf}. Call this before {@link #start}. */
    @Internal
    public void repeatIf(Predicate<String> needsAnswer) {
        delivery.repeatIf(needsAnswer);
    }

    public void start() {
        logbook.addListener(new Logbook.Listener() {
            // Also for events of other kinds: the end of a snooze makes an escalation due.
            @Override
            public void onEvent(LogbookEvent event) {
                wake();
            }

            @Override
            public void onRoster(Roster roster) {
                wake();
            }
        });
        if (!senders.isEmpty()) {
            LOG.info("Channels of this host: {}", String.join(", ", senders.keySet()));
        }
        thread = Threads.start("notify", this::run);
    }

    /** Looks again at what is due. For a change of {@code hushed} that comes without an event, such as a snooze that runs out. */
    public void wake() {
        if (work.availablePermits() == 0) {
            work.release();
        }
    }

    /** Whether a step has succeeded since the last call, and requests still end. Asks for another step. */
    public boolean makesProgress() {
        boolean stepped = hasStepped.getAndSet(false);
        wake();
        return stepped && hung.size() < MAX_HUNG;
    }

    /** What a rule may say after {@code to}, in the whole group; empty if no host has a channel. */
    public Set<String> channelNames() {
        Set<String> names = state.channelNames();
        Person.all(logbook).forEach(person -> names.add(person.name())); // her test may come before the next step
        return names;
    }

    /** The channels and pings of the whole group. */
    public List<ChannelHealth> channels() {
        return state.health(hushed, now());
    }

    /** Those of the group's channels that have buttons. */
    @Internal
    public List<Phone> phones() {
        return state.phones(logbook);
    }

    /** Whether an alarm waits for its acknowledgement. */
    @Internal
    public boolean isAnyRinging() {
        return state.isAnyRinging(hushed);
    }

    /** See {@link DeliveryState#told}. */
    @Internal
    public Map<String, List<Told>> told() {
        return state.told(hushed, now(), System.currentTimeMillis());
    }

    /** See {@link DeliveryState#differences}. */
    @Internal
    public List<Finding> differences() {
        return state.differences();
    }

    /** See {@link DeliveryState#firstDelayMs}. */
    @Internal
    public long firstDelayMs(String to) {
        return state.firstDelayMs(to);
    }

    /** What is wrong with the channels of this host. It does not block, and a text stays the same while its fault lasts. */
    public List<Finding> channelFindings() {
        boolean pings = state.hasPing(); // the service of the ping notices the power cut that a local server misses
        return Stream.concat(state.findings().stream(),
                senders.entrySet().stream().flatMap(channel -> channel.getValue().findings(channel.getKey()).stream()))
                .filter(finding -> !(pings && finding.kind().equals(Finding.DARK_LOCAL))).toList();
    }

    /** What has become of the message with that key, on each channel. Empty for a moment after it was handed over. */
    public List<Receipt> receipts(String key) {
        return state.receipts(key);
    }

    /**
     * The last word of a host that is about to exit and cannot write: sends to each of its channels at once, escalations too, without
     * the logbook and without a second try. Also works after {@link #close}.
     *
     * @param waitMs the longest that this call blocks
     */
    public void sendDirectly(Notice notice, long waitMs) {
        sendDirectly(notice, waitMs, (channel, send) -> send.getAsBoolean());
    }

    /** The gate gets the id of each channel and may run the sending, which says whether it worked. */
    public void sendDirectly(Notice notice, long waitMs, BiConsumer<String, BooleanSupplier> gate) {
        Thread[] sending = senders.entrySet().stream().filter(channel -> channel.getValue().kind() != ChannelSpec.Kind.PING)
                .map(channel -> Threads.start("notify-" + channel.getKey(),
                        () -> sendThrough(gate, channel.getKey(), channel.getValue(), notice)))
                .toArray(Thread[]::new);
        Threads.join(waitMs, sending);
    }

    private void sendThrough(BiConsumer<String, BooleanSupplier> gate, String channel, Sender sender, Notice notice) {
        Send send = new Send(ChannelSpec.of(channel, sender.kind(), 0), List.of(notice));
        gate.accept(channel, () -> {
            SendResult result = new ChannelRequest(send, sender, around).run();
            log(send, result);
            return result.isSent();
        });
    }

    private List<Notice> ringing() {
        List<Notice> all = logbook.all(Notice.KIND).stream().flatMap(event -> Notice.of(event).stream()).toList();
        Set<String> over = all.stream().filter(n -> n.state() == Notice.State.CLEARED).map(Notice::alarm).collect(Collectors.toSet());
        return all.stream().filter(n -> n.state() == Notice.State.RAISED && !over.contains(n.alarm()) && !hushed.test(n.alarm())).toList();
    }

    private long now() {
        return (System.nanoTime() - origin) / 1_000_000;
    }

    private void run() {
        try {
            while (!stopping) {
                long wakeAt = step();
                if (work.tryAcquire(Math.max(0, wakeAt - now()), TimeUnit.MILLISECONDS)) {
                    work.drainPermits();
                }
            }
            requests.keySet().forEach(ChannelRequest::abort);
            Threads.join(STOP_MS, requests.values().toArray(Thread[]::new));
            record();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private long step() {
        try {
            record();
            giveUpHung();
            Delivery.Step step = delivery.step(now(), System.currentTimeMillis());
            if (!step.state().people().equals(state.people())) {
                senders = sendersWith(step.state().people());
            }
            state = step.state();
            for (Send send : step.sends()) {
                ChannelRequest request = new ChannelRequest(send, senders.get(send.channel().id()), around);
                requests.put(request, Threads.start("notify-" + send.channel().id(), () -> request(request)));
            }
            requests.keySet().stream().filter(request -> delivery.isCalledOff(request.send)).forEach(ChannelRequest::abort);
            hasStepped.set(true);
            return step.wakeAt();
        } catch (RuntimeException e) {
            // If this thread ended, the host would keep its turn and send nothing.
            limited.warn("fault", "Messages are delayed by an internal error: " + e);
            return now() + AFTER_FAULT_MS;
        }
    }

    /** A person keeps her sender while her topic stays, since it remembers the quota and what the server has refused. */
    private Map<String, Sender> sendersWith(Map<String, Person> people) {
        Map<String, Sender> next = new TreeMap<>();
        people.forEach((id, person) -> {
            Optional<Sender> kept = Optional.ofNullable(senders.get(id)).filter(sender -> sender.traits().equals(person.traits()));
            kept.or(() -> settings.senderOf(person)).ifPresent(sender -> next.put(id, sender));
        });
        settings.destinations().forEach(option -> next.put(option.spec().id(), option.sender()));
        return next;
    }

    private void record() {
        for (Ended next = ended.poll(); next != null; next = ended.poll()) {
            if (requests.remove(next.request()) != null) { // else it was given up
                delivery.finished(next.request().send, next.result(), now());
            }
        }
    }

    /** A request that never ends would block its channel on this host for good. */
    private void giveUpHung() {
        hung.removeIf(given -> !given.isAlive());
        requests.forEach((request, running) -> {
            if (request.hangs(System.nanoTime()) && hung.size() < MAX_HUNG) {
                SendResult result = SendResult.failed("the request hangs");
                hung.add(requests.remove(request));
                request.abort();
                running.interrupt();
                delivery.finished(request.send, result, now());
                log(request.send, result);
            }
        });
    }

    private void request(ChannelRequest request) {
        SendResult result = SendResult.failed("internal error");
        try {
            result = request.run();
            if (request.isAborted() && request.send.errand() instanceof Errand.Listen) {
                result = SendResult.SENT; // we have closed it ourselves
            }
        } finally {
            ended.add(new Ended(request, result));
            work.release();
        }
        log(request.send, result);
    }

    private void log(Send send, SendResult result) {
        String id = send.channel().id();
        if (!result.isSent()) {
            String key = send.errand() instanceof Errand.Prove ? "proof " + id : id; // a failed check must not hide the line of an alarm
            limited.warn(key, whatFailed(send.errand()) + id + ": " + result.problem());
        } else if (send.errand() instanceof Errand.Tell tell) {
            LOG.info("Sent to {}: {}", id, tell.memo().title());
        } else if (send.errand() instanceof Errand.Repeat) {
            LOG.info("Sent to {}: a repeat of the unanswered alarms", id);
        } else if (!send.notices().isEmpty()) {
            int n = send.notices().size();
            LOG.info("Sent to {}: {}", id, n == 1 ? send.notices().get(0).text() : n + " messages in one");
        }
    }

    /** @param errand null for a message about alarms */
    private static String whatFailed(Errand errand) {
        if (errand instanceof Errand.Listen) {
            return "Could not listen for the buttons of ";
        }
        return errand instanceof Errand.Prove ? "Could not reach " : "Could not send to ";
    }

    /** Begins nothing new, and records what ends within two seconds. Call it while the logbook still works. */
    @Override
    public void close() {
        stopping = true;
        work.release();
        Thread running = thread;
        if (running != null) {
            Threads.join(STOP_MS + 500, running);
            requests.values().forEach(Thread::interrupt);
        }
    }
}
