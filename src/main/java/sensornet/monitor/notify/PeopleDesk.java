package sensornet.monitor.notify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sensornet.base.text.NearestWord;
import sensornet.base.text.UserText;
import sensornet.monitor.alarm.book.AlarmRecords;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.notify.channel.NtfyTopic;
import sensornet.monitor.notify.channel.Sender;
import sensornet.monitor.notify.delivery.ChannelOffer;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Person;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/**
 * Turns requests to add, change or remove people (alarm recipients) into logbook edits, which the caller appends. An invalid request throws
 * an IllegalArgumentException with a one-line message.
 */
public final class PeopleDesk {
    /** The limit exists because each person needs a stream for button taps, and ntfy allows only 30 streams per IP address. */
    private static final int MAX_PEOPLE = 12;
    /** People get a delay by default, because notifying a second topic at once can exhaust the ntfy.sh quota in one power failure. */
    private static final Duration DEFAULT_DELAY = Duration.ofMinutes(30);

    private final Logbook logbook;
    private final NotifySettings settings;
    private final PersonBases bases;
    private final Supplier<String> salts;

    /** The result of a request. {@code topic} is what the person's phone must subscribe to, or empty if the phone needs no change. */
    public record Decision(String name, String text, List<Edit> edits, Optional<NtfyTopic> topic) {
    }

    /** @param salts supplies the salts for new topics; no salt may ever repeat, even on another host */
    public PeopleDesk(Logbook logbook, NotifySettings settings, Supplier<String> salts) {
        this.logbook = logbook;
        this.settings = settings;
        this.salts = salts;
        bases = new PersonBases(logbook, settings);
    }

    /** Returns the newest entry for each person, sorted by name. */
    public List<Person> people() {
        Map<String, Person> newest = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Person.all(logbook).forEach(person -> newest.put(person.name(), person));
        return List.copyOf(newest.values());
    }

    /** Returns the ids of the ntfy channels that could be the owner's. A person's topic is derived from such a base channel. */
    public List<String> bases() {
        return PersonBases.ids(bases.candidates());
    }

    /** Whether a person's topic may be on ntfy.sh, and so share its daily quota. */
    public boolean usesPublicServer() {
        return bases.candidates().stream().anyMatch(base -> base.sender().server().equals(NtfyTopic.PUBLIC_SERVER));
    }

    /** Returns why nobody can be added on this host, such as that it has no ntfy channel, or "" if a person can be added. */
    public String obstacle() {
        try {
            bases.choose(bases().stream().findFirst().orElse(""));
            return "";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /** @param base the id of the owner's channel; may be empty unless there are several {@link #bases} */
    public Decision add(String typed, Optional<Duration> after, String base) {
        String name = PersonText.name(typed);
        if (takenNames().anyMatch(name::equalsIgnoreCase)) {
            throw new IllegalArgumentException("the group already has a channel " + name + ": choose another name, or add a surname");
        }
        if (people().size() >= MAX_PEOPLE) {
            throw new IllegalArgumentException("a group can have at most " + MAX_PEOPLE + " people: remove one before you add " + name);
        }
        Person person = new Person(name, after.orElse(DEFAULT_DELAY).toMillis(), salts.get(), bases.choose(base));
        String summary = "Added " + name + ", who is notified " + PersonText.when(person.afterMs());
        return new Decision(name, explained(summary, person), List.of(person.edit(summary)), Optional.of(bases.topic(person)));
    }

    public Decision setDelay(String typed, Duration after) {
        List<Person> changed = entries(typed).stream()
                .map(old -> new Person(old.name(), after.toMillis(), old.salt(), old.base())).toList();
        Person person = newest(changed);
        String summary = person.name() + " is now notified " + PersonText.when(person.afterMs());
        List<Edit> edits = changed.stream().map(each -> each.edit(summary)).toList();
        return new Decision(person.name(), explained(summary, person), edits, Optional.empty());
    }

    /** Gives the person a new topic. The new entry is written first, so that a crash between the edits does not remove the person. */
    public Decision newCode(String typed, Optional<Duration> after, String base) {
        List<Person> entries = entries(typed);
        Person old = newest(entries);
        Person person = new Person(old.name(), after.map(Duration::toMillis).orElse(old.afterMs()), salts.get(), bases.choose(base));
        String summary = person.name() + " has a new code, and is notified " + PersonText.when(person.afterMs());
        List<Edit> edits = new ArrayList<>(List.of(person.edit(summary), NewCodes.issued(person)));
        edits.addAll(removals(entries, "The old code of " + old.name() + " no longer works"));
        return new Decision(person.name(), explained(summary, person), edits, Optional.of(bases.topic(person)));
    }

    public Decision remove(String typed) {
        List<Person> entries = entries(typed);
        entries.forEach(this::checkRules);
        String name = newest(entries).name();
        List<Edit> edits = removals(entries, "Removed " + name);
        String text = "Removed " + name + ", who gets no more alarms.\nWarning: until the group key is changed, " + name
                + " can still view the dashboard on your network, and anybody with the owner's link can make changes.";
        return new Decision(name, text, edits, Optional.empty());
    }

    private List<Edit> removals(List<Person> entries, String summary) {
        return entries.stream().flatMap(each -> Stream.concat(Stream.of(each.removal(summary)), NewCodes.removal(logbook, each))).toList();
    }

    /** Returns the person's delay and topic, without any edits. */
    public Decision show(String typed) {
        Person person = newest(entries(typed));
        String text = person.name() + " is notified " + PersonText.when(person.afterMs()) + ".";
        return new Decision(person.name(), text, List.of(), Optional.of(bases.topic(person)));
    }

    /** Returns the person's logbook entries: at least one, and several if both sides of a partition added the same name. */
    private List<Person> entries(String typed) {
        String name = PersonText.name(typed);
        List<Person> found = Person.all(logbook).stream().filter(person -> person.name().equalsIgnoreCase(name)).toList();
        if (!found.isEmpty()) {
            return found;
        }
        if (takenNames().anyMatch(name::equalsIgnoreCase)) {
            throw new IllegalArgumentException("channel " + name + " is not a person: change it with peer setup on its hosts");
        }
        String hint = NearestWord.of(name, people().stream().map(Person::name).toList()).map(near -> "did you mean " + near + "?")
                .orElse("see peer person list");
        throw new IllegalArgumentException("the group has no person " + name + ": " + hint);
    }

    private static Person newest(List<Person> entries) {
        return entries.getLast();
    }

    private Stream<String> takenNames() {
        Stream<ChannelSpec> offered = logbook.all(ChannelOffer.KIND).stream().flatMap(ChannelOffer::entries).map(ChannelOffer.Entry::spec);
        Stream<String> ofOptions = Stream.concat(settings.specs().stream(), offered).flatMap(spec -> Stream.of(spec.id(), spec.name()));
        return Stream.concat(ofOptions, people().stream().map(Person::name));
    }

    private void checkRules(Person person) {
        for (Rule rule : AlarmRecords.rules(logbook)) {
            if (rule.channel() != null && UserText.list(rule.channel()).contains(person.name())) {
                throw new IllegalArgumentException("the rule '" + rule.text() + "' names " + person.name() + ": edit that rule first");
            }
        }
    }

    private String explained(String summary, Person person) {
        String text = summary + ".\n" + PersonText.limitations(person.name(), person.afterMs());
        List<Person> others = people().stream().filter(other -> !other.name().equals(person.name())).toList();
        long before = immediateOnPublicServer(settings, others);
        long after = immediateOnPublicServer(settings, Stream.concat(others.stream(), Stream.of(person)).toList());
        return text + PersonText.quotaWarning(before, after).map(warning -> "\n" + warning).orElse("");
    }

    /** Counts the ntfy.sh topics that are notified without a delay, among these {@code --notify} channels and people. */
    public static long immediateOnPublicServer(NotifySettings settings, List<Person> people) {
        Stream<Sender> ofOptions = settings.destinations().stream().filter(option -> option.spec().delayMs() == 0)
                .map(NotifySettings.Destination::sender);
        Stream<Sender> ofPeople = people.stream().filter(each -> each.afterMs() == 0).flatMap(each -> settings.senderOf(each).stream());
        return Stream.concat(ofOptions, ofPeople).filter(sender -> sender.server().equals(NtfyTopic.PUBLIC_SERVER)).count();
    }
}
