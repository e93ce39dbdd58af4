package sensornet.cli.setup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sensornet.PeerConfig;
import sensornet.cli.common.Opt;
import sensornet.client.PeerClient;
import sensornet.monitor.notify.NotifySettings;
import sensornet.monitor.notify.PeopleDesk;
import sensornet.monitor.notify.PersonText;
import sensornet.monitor.notify.channel.ChannelOption;
import sensornet.monitor.notify.channel.NtfyTopic;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.Person;

/**
 * Adds and removes people with {@code peer person}. If the group cannot add a person, for example while the peer is stopped, the person is
 * added as a named {@code --notify} channel instead.
 */
record SetupPeople(HostOptions options, Prompter prompter) {
    static final String COMMAND = "person";

    /** @param after how long an alarm must stay unacknowledged before this person is notified; zero means immediately */
    record Newcomer(String name, Duration after) {
        /** Returns the {@code --notify} value that notifies this person at the URL. */
        String channel(String url) {
            String withButtons = NtfyTopic.in(url).isEmpty() ? url : HostChannels.with(url, "reply", "yes");
            return name + "=" + (after.isZero() ? withButtons : HostChannels.with(withButtons, "after", delay()));
        }

        private String delay() {
            return after.toSecondsPart() == 0 ? after.toMinutes() + "m" : after.toSeconds() + "s";
        }
    }

    Newcomer ask() throws IOException {
        String name = askName("Name of the person", "");
        prompter.say(name + " can be notified immediately, or only if nobody has acknowledged an alarm after some time.");
        String offered = prompter.isOnTerminal() ? "30m" : "now"; // Existing scripts rely on an empty answer meaning "now".
        return new Newcomer(name, prompter.ask("When to notify " + name + ": now, or after a delay such as 30m", offered,
                PersonText::delay));
    }

    /**
     * Returns the command that adds the person, or empty if the group cannot add people. Also returns empty if a script would have to
     * choose the base channel that the new topic derives from, since scripts do not expect that question.
     */
    Optional<List<String>> command(Newcomer person) throws IOException {
        List<String> bases = bases();
        if (bases.isEmpty() || (bases.size() > 1 && !prompter.isOnTerminal())) {
            return Optional.empty();
        }
        String base = bases.get(0);
        if (bases.size() > 1) {
            prompter.list("The new topic is derived from your own channel:", bases, id -> id);
            base = prompter.ask("Which one is yours", "", answer -> Prompter.pick(answer, bases));
        }
        return Optional.of(List.of(COMMAND, "add", person.name(), "--after", person.delay(), "--base", base));
    }

    private List<String> bases() {
        try {
            PeerConfig config = options.check();
            Optional<PeerClient> peer = RunningPeer.in(options.peerDir(), config.isNamedByCertificate() ? config.tls() : null);
            if (peer.isEmpty()) {
                return List.of();
            }
            return peer.get().get("/people", answer -> answer.text("obstacle").isEmpty() ? answer.texts("bases") : List.of());
        } catch (IOException e) {
            return List.of(); // The peer may still be starting.
        }
    }

    private List<String> namesInGroup() {
        return new SavedLogbook(options.peerDir()).people().stream().map(Person::name).distinct().sorted().toList();
    }

    /**
     * Asks for an unused name. Hosts treat channels with the same name as interchangeable, so a duplicate name would send this person's
     * alarms to another phone.
     */
    String askName(String question, String offered) throws IOException {
        List<String> taken = Stream.concat(options.check().notifySettings().specs().stream().map(ChannelSpec::name),
                new SavedLogbook(options.peerDir()).channelNamesExceptOn(options.peerId()).stream()).toList();
        List<String> people = namesInGroup();
        return prompter.ask(question, offered, answer -> {
            String name = PersonText.name(answer);
            if (people.stream().anyMatch(name::equalsIgnoreCase)) {
                throw new IllegalArgumentException("the group already has a person named " + name + ": add the surname");
            }
            if (taken.stream().anyMatch(name::equalsIgnoreCase)) {
                throw new IllegalArgumentException("a host of the group has a channel named " + name + ": add the surname. If you have just"
                        + " removed that channel, paste the join line on the other hosts first");
            }
            return name;
        });
    }

    void explainExclusions(Newcomer person) {
        prompter.say("\n" + PersonText.limitations(person.name(), person.after().toMillis()));
        if (!HostChannels.hasImmediateChannel(options)) {
            prompter.say("Warning: nobody is notified immediately, so every notification is delayed. Add a person without a delay.");
        }
    }

    /** Reminds the user that the group's people are still notified after the key is replaced. */
    void sayWhoStays() {
        List<String> people = namesInGroup();
        if (!people.isEmpty()) {
            prompter.say("These people stay in the group: " + String.join(", ", people) + ". To stop notifying one of them, also choose"
                    + " 'Remove a person'.");
        }
    }

    /** Asks whom to remove. Deletes their {@code --notify} values, and returns commands to remove people stored in the logbook. */
    List<List<String>> remove() throws IOException {
        List<String> channels = options.all(Opt.NOTIFY);
        List<String> inOptions = channels.stream().filter(HostChannels::isReadByPeople).map(SetupPeople::nameOf)
                .filter(name -> !name.isEmpty()).toList();
        List<String> inGroup = namesInGroup();
        List<String> names = Stream.concat(inOptions.stream(), inGroup.stream()).distinct().toList();
        if (names.isEmpty()) {
            prompter.say("No channel of this host has a person's name. 'Remove a channel' lists them all.");
            return List.of();
        }
        prompter.list("People:", names, name -> name);
        List<String> gone = prompter.ask("Whom to remove, by number (Enter for nobody)", "", answer -> Prompter.pickAll(answer, names));
        for (String name : gone.stream().filter(inOptions::contains).toList()) {
            options.set(Opt.NOTIFY, options.all(Opt.NOTIFY).stream().filter(channel -> !nameOf(channel).equals(name)).toList());
            prompter.say(name + " gets no more alarms once every host has the new join line. Their read-only link works until"
                    + " there is a new"
                    + " key.\nTo replace the key, choose 'Revoke access'. A new key is also needed if " + name + " has your own link."
                    + " Revoke a named link with: peer link --revoke " + name);
        }
        if (channels.stream().anyMatch(channel -> gone.contains(nameOf(channel)) && HostChannels.has(channel, "dark"))) {
            prompter.say("Warning: you removed a topic that is notified when all hosts are down."
                    + " Choose 'Add a channel' to set that up for another topic.");
        }
        return gone.stream().filter(inGroup::contains).map(name -> List.of(COMMAND, "remove", name)).toList();
    }

    private static String nameOf(String channel) {
        return ChannelOption.parse(channel).name();
    }

    static void warnOfQuota(HostOptions before, HostOptions options, Prompter prompter) {
        List<Person> people = new SavedLogbook(options.peerDir()).people();
        long earlier = PeopleDesk.immediateOnPublicServer(new NotifySettings(HostChannels.all(before)), people);
        long now = PeopleDesk.immediateOnPublicServer(new NotifySettings(HostChannels.all(options)), people);
        PersonText.quotaWarning(earlier, now).ifPresent(prompter::say);
    }
}
