package sensornet.cli.setup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import sensornet.base.text.DurationText;
import sensornet.cli.Opt;
import sensornet.notify.channel.ChannelOption;
import sensornet.notify.channel.NtfyTopic;
import sensornet.notify.delivery.ChannelSpec;

/** A person is a channel with her name, since an acknowledgement is recorded under the name of the channel whose button was tapped. */
record SetupPeople(HostOptions options, Prompter prompter) {
    private static final String AT_ONCE = "now";

    /** @param after how long she leaves an alarm to the others; zero if she is told at once */
    record Person(String name, Duration after) {
        /** Her value of {@code --notify}. */
        String channel(String url) {
            String withButtons = NtfyTopic.in(url).isEmpty() ? url : HostChannels.with(url, "reply", "yes");
            String delay = after.toSecondsPart() == 0 ? after.toMinutes() + "m" : after.toSeconds() + "s";
            return name + "=" + (after.isZero() ? withButtons : HostChannels.with(withButtons, "after", delay));
        }
    }

    Person ask() throws IOException {
        String name = askName("Whose phone is it", "");
        prompter.say(name + " can be told at once, or only if nobody has acknowledged an alarm after some time.");
        return new Person(name, prompter.ask("When is " + name + " told: now, or after a time such as 30m", AT_ONCE, SetupPeople::delay));
    }

    private static Duration delay(String answer) {
        if (answer.matches("(?i)" + AT_ONCE + "|at once")) {
            return Duration.ZERO;
        }
        return DurationText.withUnit(answer.replaceFirst("^after ", "")).filter(after -> after.compareTo(DurationText.YEAR) < 0)
                .orElseThrow(() -> new IllegalArgumentException("type now, or a time with its unit, such as 30m or 2h"));
    }

    /** Hosts stand in for each other on channels with one name, so a name that is taken would send her alarms to another phone. */
    String askName(String question, String offered) throws IOException {
        List<String> taken = Stream.concat(options.check().notifySettings().specs().stream().map(ChannelSpec::name),
                new SavedLogbook(options.peerDir()).channelNamesBeside(options.peerId()).stream()).toList();
        return prompter.ask(question, offered, answer -> {
            String name = answer.replaceAll("['’]", "").replaceAll("\\s+", "-");
            if (!ChannelOption.isName(name)) {
                throw new IllegalArgumentException("type a name of up to 32 letters, such as Anna");
            }
            if (taken.stream().anyMatch(name::equalsIgnoreCase)) {
                throw new IllegalArgumentException("a host of the group has a channel " + name + ": add the surname. If you have just"
                        + " removed that one, paste the join line on the other hosts first");
            }
            return name;
        });
    }

    void sayWhatSheMisses(Person person) {
        prompter.say("\n" + person.name() + " will not get the message that all hosts are gone, nor alarms whose rule names only other"
                + " channels.");
        if (!person.after().isZero()) {
            prompter.say("Nor will " + person.name() + " get summaries, or hear of an alarm that ends or is acknowledged within "
                    + DurationText.words(person.after().toMillis()) + ".");
        }
        if (!HostChannels.tellAtOnce(options)) {
            prompter.say("Warning: nobody is told at once, so each alarm waits that long. Add another person for that.");
        }
    }

    void remove() throws IOException {
        List<String> channels = options.all(Opt.NOTIFY);
        List<String> names = channels.stream().filter(HostChannels::isReadByPeople).map(SetupPeople::nameOf)
                .filter(name -> !name.isEmpty()).distinct().toList();
        if (names.isEmpty()) {
            prompter.say("No channel of this host has a person's name. 'Remove a channel' lists them all.");
            return;
        }
        prompter.list("People:", names, name -> name);
        List<String> gone = prompter.ask("Whom to remove, by number (Enter for nobody)", "", answer -> Prompter.pickAll(answer, names));
        options.set(Opt.NOTIFY, channels.stream().filter(channel -> !gone.contains(nameOf(channel))).toList());
        for (String name : gone) {
            prompter.say(name + " gets no more alarms once every host has the new join line. The read-only link works until there is a new"
                    + " key.\nChoose 'Somebody leaves' for that, and also if " + name + " has the link that changes things.");
        }
        if (channels.stream().anyMatch(channel -> gone.contains(nameOf(channel)) && HostChannels.has(channel, "dark"))) {
            prompter.say("Warning: that topic got the message that all hosts are gone. 'Add a channel' offers it for another.");
        }
    }

    private static String nameOf(String channel) {
        return ChannelOption.parse(channel).name();
    }

    static void warnOfQuota(HostOptions before, HostOptions options, Prompter prompter) {
        long topics = immediateOnPublicServer(options);
        if (topics > 1 && topics > immediateOnPublicServer(before)) {
            prompter.say("Warning: " + topics + " topics on ntfy.sh are told at once. They share its quota of 250 messages a day,"
                    + "\nand a message counts once for each. Let further people be told only later, or use a server of your own.");
        }
    }

    private static long immediateOnPublicServer(HostOptions options) {
        return HostChannels.all(options).stream()
                .filter(each -> each.spec().delayMs() == 0 && each.sender().server().equals(NtfyTopic.PUBLIC_SERVER)).count();
    }
}
