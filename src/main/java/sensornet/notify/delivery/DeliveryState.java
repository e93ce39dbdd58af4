package sensornet.notify.delivery;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.alarm.Notice;
import sensornet.alarm.Notice.State;
import sensornet.base.Internal;
import sensornet.internal.health.Finding;
import sensornet.logbook.Logbook;
import sensornet.logbook.Roster;
import sensornet.notify.ChannelHealth;
import sensornet.notify.Phone;
import sensornet.notify.Receipt;
import sensornet.notify.Told;
import sensornet.notify.delivery.ChannelSpec.Kind;

/** Channels, messages and their records at one moment. Nothing changes it once it is made, so any thread may read it. */
public final class DeliveryState {
    /** After a first failure, all hosts check all channels. This leaves time for that, also if the tries have to time out. */
    private static final long CHECKING_MS = 90_000;

    final Roster roster;
    final List<Seen<ChannelOffer>> offers;
    final List<Seen<Turn>> turns;
    final List<Seen<SendRecord>> records;
    final List<AlarmMessages> alarms;
    final Set<String> subjectsInAlarm;
    final Map<String, ChannelState> channels = new TreeMap<>();
    /** By the id of their channel. */
    private final Map<String, Person> people = new HashMap<>();
    /** The hosts whose absence is the cause of an open alarm. */
    private final Set<String> missing;
    final Routing routing;
    /** For each {@code to} of the messages. */
    private final Map<String, Routing.Route> routes = new HashMap<>();
    /** By channel. Filled in before the state is handed out. */
    final Map<String, Turn> failedErrands = new HashMap<>();
    /** These as well. The marks are by key. */
    final Map<String, Seen<DoneMark>> marks = new HashMap<>();
    final List<Seen<SendFault>> faults = new ArrayList<>();
    final List<Finding> findings = new ArrayList<>();
    /** For each channel on which a host or an errand fails, this says until when that failure counts as new. */
    private final Map<String, Long> checkedUntil = new HashMap<>();

    DeliveryState(Roster roster, List<Seen<ChannelOffer>> offers, List<PersonChannel> ofPeople, List<Seen<Turn>> turns,
            List<AlarmMessages> alarms, List<Seen<SendRecord>> records) {
        this.roster = roster;
        this.offers = offers;
        this.turns = turns;
        this.records = records;
        this.alarms = alarms;
        subjectsInAlarm = alarms.stream().filter(alarm -> !alarm.isOver()).map(alarm -> alarm.last().value().subject())
                .collect(Collectors.toSet());
        missing = alarms.stream().filter(AlarmMessages::missesHost).map(alarm -> alarm.last().value().details().missing())
                .collect(Collectors.toSet());
        // A person whose base no host offers still has a channel, so that it shows as gone.
        for (PersonChannel channel : ofPeople) {
            people.put(channel.id(), channel.person());
            channels.put(channel.id(), new ChannelState(channel.entry()));
        }
        // Where hosts differ on a channel's kind or delay, the latest start decides.
        for (Seen<ChannelOffer> offer : offers) {
            offer.value().channels().forEach((id, entry) -> channels.put(id, new ChannelState(entry)));
        }
        for (Seen<ChannelOffer> offer : offers) {
            offer.value().channels().forEach((id, entry) -> {
                ChannelState channel = channels.get(id);
                channel.firstClock = Math.min(channel.firstClock, entry.firstClock());
                if (isRunning(offer.host())) {
                    channel.rotation.hosts.add(offer);
                }
            });
        }
        turns.stream().filter(turn -> channels.containsKey(turn.key())).forEach(turn -> channels.get(turn.key()).rotation.turn = turn);
        ofPeople.forEach(channel -> channels.get(channel.id()).isPerson = true);
        Map<String, ChannelState> receivers = new HashMap<>();
        channels.forEach((id, channel) -> receivers.put(nameInRecords(id), channel));
        records.stream().filter(r -> receivers.containsKey(r.value().channel())).forEach(r -> receivers.get(r.value().channel()).add(r));
        routing = new Routing(channels.values(), records);
        alarms.forEach(alarm -> routes.computeIfAbsent(alarm.first().value().to(), routing::route));
    }

    /** What a {@link SendRecord} calls the channel. A person's records name her target, so that a new topic gets the open alarms too. */
    String nameInRecords(String id) {
        Person person = people.get(id);
        return person == null ? id : person.name() + "-" + person.traits().target();
    }

    /** By the id of their channel. */
    @Internal
    public Map<String, Person> people() {
        return Map.copyOf(people);
    }

    void add(Seen<SendFault> fault) {
        faults.add(fault);
        if (isCurrent(fault)) {
            channels.get(fault.value().channel()).written.put(fault.host(), fault.value());
        }
    }

    /** Call it once the faults are filled in. What a test finds is certain at once, since its user has just been shown it. */
    void dateFailures(DeliveryState before, long now) {
        boolean isTested = alarms.stream().anyMatch(alarm -> alarm.isTest() && now - alarm.last().at() < ChannelState.TEST_MS);
        channels.forEach((id, channel) -> {
            if (failedErrands.containsKey(id) || !channel.faults().isEmpty()) {
                long until = before.checkedUntil.getOrDefault(id, now + CHECKING_MS);
                checkedUntil.put(id, isTested ? now : until);
            }
        });
    }

    boolean isCurrent(Seen<SendFault> fault) {
        return channels.containsKey(fault.value().channel())
                && offers.stream().anyMatch(offer -> offer.host().equals(fault.host()) && offer.clock() == fault.value().offer());
    }

    Routing.Route route(AlarmMessages alarm) {
        return routes.get(alarm.first().value().to());
    }

    /** Before anything is known. */
    public static DeliveryState empty() {
        return new DeliveryState(Roster.outside(""), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    boolean isRunning(String host) {
        return host.equals(roster.self()) || roster.keepers().contains(host);
    }

    /** Whether some host is away that may know more. Without an alarm, only a host with a channel is known here. */
    boolean missesHosts() {
        return !missing.isEmpty() || offers.stream().anyMatch(offer -> !isRunning(offer.host()));
    }

    /** True from the return of a host until the watcher has ended its alarms. */
    boolean callsAMemberMissing() {
        return roster.members().stream().anyMatch(missing::contains);
    }

    /** What a rule may say after {@code to}, also for hosts that are away. */
    public Set<String> channelNames() {
        Set<String> names = new TreeSet<>();
        channels.values().stream().filter(channel -> channel.spec.kind() != Kind.PING).forEach(channel -> names.addAll(channel.names()));
        return names;
    }

    @Internal
    public boolean hasPing() {
        return channels.values().stream().anyMatch(channel -> channel.spec.kind() == Kind.PING && channel.isRunning());
    }

    /** One for each channel with buttons, by name. */
    @Internal
    public List<Phone> phones(Logbook logbook) {
        return channels.values().stream().filter(channel -> channel.traits.hasButtons())
                .map(channel -> Phone.of(logbook, channel.spec.id(), channel.isPerson, channel.traits.target())).toList();
    }

    @Internal
    public boolean isAnyRinging(Predicate<String> hushed) {
        return alarms.stream().anyMatch(alarm -> !alarm.isOver() && !hushed.test(alarm.id()));
    }

    /** Every channel and ping, by name. */
    public List<ChannelHealth> health(Predicate<String> hushed, long now) {
        return channels.values().stream().map(channel -> {
            int waiting = waiting(channel, hushed, now);
            boolean isBeingChecked = waiting == 0 && now < checkedUntil.getOrDefault(channel.spec.id(), now);
            return channel.health(waiting, failedErrands.get(channel.spec.id()), isBeingChecked);
        }).toList();
    }

    /** Reminders that only wait for their hourly round are not late. */
    private int waiting(ChannelState channel, Predicate<String> hushed, long now) {
        boolean inRounds = channel.traits.isReadByPeople() && !channel.rotation.isFailing();
        return (int) channel.unsent(this, hushed, now).stream()
                .filter(due -> due.at() <= now && !(inRounds && due.notice().state() == State.REMINDER)).count();
    }

    /** What this host has found wrong with the errands of its own channels. */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Where the hosts differ on a channel. Every member finds the same. */
    @Internal
    public List<Finding> differences() {
        return channels.values().stream().flatMap(channel -> channel.differentTopics().stream()).toList();
    }

    /** By the id of each open alarm: who has been told, and who is next. The earliest come first. */
    @Internal
    public Map<String, List<Told>> told(Predicate<String> hushed, long now, long wallMs) {
        Map<String, List<Told>> told = new HashMap<>();
        alarms.stream().filter(alarm -> !alarm.isOver()).forEach(alarm -> told.put(alarm.id(), channels.values().stream()
                .flatMap(channel -> DeliveryDecision.shown(channel, alarm, route(alarm), hushed.test(alarm.id()), now, wallMs - now)
                        .stream())
                .sorted(Comparator.comparing(Told::state).thenComparingLong(Told::at)).toList()));
        return told;
    }

    /** After how long the first channel hears of an alarm whose rule has that {@code to}; 0 also if there is no such channel. */
    @Internal
    public long firstDelayMs(String to) {
        Routing.Route route = routing.route(to);
        return route.named().stream().mapToLong(route::delayOf).min().orElse(0);
    }

    /** One for each channel that the message is for, and for a test one for each host that fails; none if there is no such message. */
    public List<Receipt> receipts(String key) {
        for (AlarmMessages alarm : alarms) {
            for (Seen<Notice> message : alarm.messages()) {
                if (message.key().equals(key)) {
                    return channels.values().stream().filter(c -> c.concerns(alarm, route(alarm)))
                            .flatMap(c -> alarm.isTest() ? ConnectionCheck.receipts(c, message.value(), this).stream()
                                    : Stream.of(c.receipt(message.value()))).toList();
                }
            }
        }
        return List.of();
    }
}
