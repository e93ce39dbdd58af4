package sensornet.cli.setup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import sensornet.monitor.notify.channel.NtfyTopic;

/**
 * Helps the user connect a phone to the dashboard and the ntfy topics. Methods that run a command return whether it succeeded.
 *
 * @param groupName the group's mDNS name from before the peer was restarted
 */
record SetupPhone(ServicePeer peer, Prompter prompter, PrintStream out, String groupName) {
    /** How long to wait for a button tap to reach the peer through the ntfy server. */
    private static final Duration TAP_TIMEOUT = Duration.ofSeconds(3);

    boolean showLinkAndTopics(SetupQuestions.Answers answers, List<String> channels) throws IOException {
        boolean hasLink = showLink(answers);
        boolean showedTopics = showTopics(channels);
        if (showedTopics && !answers.hasNewKey()) {
            awaitSubscription();
        }
        return hasLink;
    }

    /** Tests the new person's phone (only at a terminal) and shows the dashboard link. Call it after {@code person add}. */
    boolean welcome(SetupQuestions.Answers answers) throws IOException {
        boolean isTestOk = true;
        if (prompter.isOnTerminal()) {
            awaitSubscription();
            String name = answers.personOfGroup().orElseThrow();
            isTestOk = peer.run(List.of(SetupPeople.COMMAND, "test", name), out);
            if (isTestOk) {
                askForTap(List.of(name));
            }
        }
        return showLink(answers) && isTestOk;
    }

    /** Asks the user to confirm the test just sent to these channels. Setup continues either way, as the phone may be elsewhere. */
    void askForTap(List<String> ids) throws IOException {
        if (!prompter.isOnTerminal() || unconfirmed(ids).isEmpty()) {
            return;
        }
        prompter.ask("Tap 'I hear it' in the test message, and press Enter. You can also continue without tapping", "", answer -> answer);
        boolean isConfirmed = ServicePeer.await(TAP_TIMEOUT, () -> unconfirmed(ids).isEmpty());
        prompter.say(isConfirmed ? "The phone has answered." : "Not confirmed yet: " + String.join(", ", unconfirmed(ids))
                + ". You can still tap later, and check the result with 'sudo peer drill show'.");
    }

    private List<String> unconfirmed(List<String> ids) throws IOException {
        return peer.client().get("/drill", drill -> drill.each("phones", phone -> phone)).stream().filter(phone -> !phone.is("confirmed"))
                .map(phone -> phone.text("name")).filter(ids::contains).toList();
    }

    private void awaitSubscription() throws IOException {
        prompter.ask("Press Enter when the phone has subscribed, to send it a test", "", answer -> answer);
    }

    private boolean showLink(SetupQuestions.Answers answers) {
        if (answers.addsPerson()) {
            prompter.say("\nOpen the dashboard on a phone in this network. This link is read-only.");
            return peer.run(List.of("link"), out);
        }
        prompter.say("\nOpen the dashboard on a phone in this network. This is the owner's link, so keep it to yourself."
                + "\nFor a colleague, 'peer link' shows a read-only link, and 'peer link --for NAME' one with write access.");
        return answers.hasNewKey() ? showGroupLink() : peer.run(List.of("link", "--change"), out);
    }

    /**
     * Shows the dashboard link with the group's original mDNS name. After a key change, hosts with the old key keep that name, so this host
     * uses a temporary name until they rejoin.
     */
    private boolean showGroupLink() {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        if (!peer.run(List.of("link", "--change"), new PrintStream(output, true, StandardCharsets.UTF_8))) {
            return false;
        }
        String link = output.toString(StandardCharsets.UTF_8).lines().findFirst().orElse("")
                .replaceFirst("//[^/:]+\\.local:", "//" + groupName + ":");
        prompter.say("The link works once all hosts have the new join line.\n" + link);
        QrPicture.print(link, out);
        return true;
    }

    /** Prints subscription instructions for each ntfy topic in the channels, and returns whether there were any topics. */
    boolean showTopics(List<String> channels) {
        List<NtfyTopic> topics = channels.stream().flatMap(channel -> NtfyTopic.in(channel).stream()).distinct().toList();
        topics.forEach(topic -> QrPicture.printTopic(topic, out));
        return !topics.isEmpty();
    }
}
