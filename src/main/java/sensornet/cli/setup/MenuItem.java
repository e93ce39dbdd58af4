package sensornet.cli.setup;

import java.io.IOException;
import java.util.List;

/** The menu of a host that is already set up. Scripts type the numbers, so new items go to the end. */
enum MenuItem {
    ADD_SENSOR("Add a sensor"),
    LIMITS("Names and limits"),
    PHONE("Add a phone: show the QR codes and send a test"),
    ADD_CHANNEL("Add a channel"),
    SUMMARY("Add a daily summary"),
    NETWORK("Choose the network"),
    REMOVE_SENSOR("Remove a sensor"),
    REMOVE_CHANNEL("Remove a channel"),
    NOTHING("Show the join line for another host"),
    REPLACE_PROBE("Replace a probe"),
    LOCK_OUT("Revoke access: replace the key and the topics"),
    PING("Get notified within five minutes when the power or the Internet fails"),
    ADD_PERSON("Add a person"),
    REMOVE_PERSON("Remove a person");

    private final String label;

    MenuItem(String label) {
        this.label = label;
    }

    static MenuItem ask(String heading, Prompter prompter) throws IOException {
        List<MenuItem> items = List.of(values());
        prompter.list(heading, items, item -> item.label);
        return prompter.ask("What do you want to do", Integer.toString(NOTHING.ordinal() + 1), answer -> Prompter.pick(answer, items));
    }
}
