package sensornet.cli.setup;

import java.io.IOException;
import java.util.List;

/** The menu of a host that is already set up. Scripts type the numbers, so new items go to the end. */
enum MenuItem {
    ADD_SENSOR("Sensors", "Add a sensor"),
    LIMITS("Sensors", "Names and limits"),
    PHONE("People", "Add a phone: show the QR codes and send a test"),
    ADD_CHANNEL("Notifications", "Add a channel"),
    SUMMARY("Notifications", "Add a daily summary"),
    NETWORK("Hosts", "Choose the network"),
    REMOVE_SENSOR("Sensors", "Remove a sensor"),
    REMOVE_CHANNEL("Notifications", "Remove a channel"),
    NOTHING("Hosts", "Show the join line for another host"),
    REPLACE_PROBE("Sensors", "Replace a probe"),
    LOCK_OUT("People", "Revoke access: replace the key and the topics"),
    PING("Notifications", "Get notified within five minutes when the power or the Internet fails"),
    ADD_PERSON("People", "Add a person"),
    REMOVE_PERSON("People", "Remove a person");

    private final String topic;
    private final String label;

    MenuItem(String topic, String label) {
        this.topic = topic;
        this.label = label;
    }

    static MenuItem ask(String heading, Prompter prompter) throws IOException {
        List<MenuItem> items = List.of(values());
        if (prompter.asks()) {
            prompter.say("\n" + heading);
            for (String topic : items.stream().map(item -> item.topic).distinct().toList()) {
                prompter.say("\n" + topic);
                items.stream().filter(item -> item.topic.equals(topic)).forEach(item -> prompter.sayChoice(item.ordinal() + 1, item.label));
            }
        }
        return prompter.ask("What do you want to do", Integer.toString(NOTHING.ordinal() + 1), answer -> Prompter.pick(answer, items));
    }
}
