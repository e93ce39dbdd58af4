package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.cli.common.Opt;
import sensornet.cli.setup.Hardware.AttachedSensor;
import sensornet.domain.choice.GroupSetting;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.CatalogDesk;
import sensornet.monitor.notify.channel.ChannelOption;
import sensornet.monitor.notify.channel.NtfyTopic;
import sensornet.monitor.summary.SummarySchedule;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.program.BluetoothRadio;
import sensornet.sensor.source.SensorIds;
import sensornet.tls.GroupKey;

/** The questions of setup. The answers change the options in memory: nothing is written or sent here. */
final class SetupQuestions {
    /** The source types whose readings carry their own sensor ids, which are unknown until the peer runs. */
    static final Set<String> STREAMS = Set.of("serial", "follow", "bluetooth", "listen", "stdin");
    /** The number of random characters in a new ntfy topic, which gives about 99 bits of entropy. */
    private static final int TOPIC_LENGTH = 20;

    private final HostOptions options;
    private final Prompter prompter;
    private final Path sysfs;
    private final List<SensorSettings> sensorSettings = new ArrayList<>();
    private final List<String> replaced = new ArrayList<>();
    private final List<List<String>> commands = new ArrayList<>();
    private final SetupPeople people;
    private final AddedProbes probes;
    private final boolean hadChannels;
    private boolean addsPerson;
    private boolean reviewsSensors;
    private boolean hasNewKey;
    private boolean hadSeveralSensors;
    private boolean wantsJoinLine;

    /**
     * The answers that setup acts on after writing the files, mostly through the running peer.
     *
     * @param commands the {@code peer} commands that set the group's title, add a summary or a drill, or add or remove a person
     * @param reviewsSensors whether to list the group's sensors so that the user can set names and limits
     */
    record Answers(List<SensorSettings> sensorSettings, List<List<String>> commands, boolean reviewsSensors, boolean hasNewKey,
            boolean addsPerson,
            boolean wantsJoinLine) {
        /** Returns the name of the first person whom the commands add to or remove from the group, if any. */
        Optional<String> personOfGroup() {
            return commands.stream().filter(words -> words.get(0).equals(SetupPeople.COMMAND)).map(words -> words.get(2)).findFirst();
        }
    }

    /** @param celsius the sensor's current temperature, or null if setup could not read one */
    private record NewSensor(String label, Double celsius) {
    }

    SetupQuestions(HostOptions options, Prompter prompter, Path sysfs) {
        this.options = options;
        this.prompter = prompter;
        this.sysfs = sysfs;
        people = new SetupPeople(options, prompter);
        probes = new AddedProbes(options);
        hadChannels = options.has(Opt.NOTIFY);
    }

    Answers answers() {
        return new Answers(List.copyOf(sensorSettings), List.copyOf(commands), reviewsSensors && prompter.asks(), hasNewKey, addsPerson,
                wantsJoinLine);
    }

    AddedProbes probes() {
        return probes;
    }

    /** Returns the ids of the probes that the user chose to replace. */
    List<String> replaced() {
        return List.copyOf(replaced);
    }

    /**
     * Asks for a unique host name, because freshly installed Raspberry Pis all have the same name.
     *
     * @param taken the id of the host that printed the join line, or empty
     */
    void hostName(String taken) throws IOException {
        String offered = options.peerId() + (options.peerId().equalsIgnoreCase(taken) ? "-" + SetupGroup.randomWord(3) : "");
        options.rename(prompter.<String>ask("Unique name for this host", offered, answer -> {
            if (answer.equalsIgnoreCase(taken)) {
                throw new IllegalArgumentException("the first host already has that name: choose another name");
            }
            return SensorIds.check("name", answer);
        }));
    }

    /** Asks the first-run questions that the options have not already answered. The join line is null on the first host. */
    void firstTime(JoinLine pasted) throws IOException {
        hadSeveralSensors = pasted != null
                && List.of(pasted.options().getOrDefault(SourceIds.HOSTS_WITH_SEVERAL, "").split(",")).contains(options.peerId());
        if (pasted == null && prompter.isOnTerminal()) {
            title();
        }
        if (!options.has(Opt.BIND)) {
            Hardware.askInterface(options, prompter, sysfs);
        }
        for (SensorSpec given : options.sensors()) {
            askSettings(given, given.source(), null);
        }
        if (!options.has(Opt.SENSOR)) {
            options.set(Opt.SENSOR, "none");
            addSensors(!SetupBluetooth.isInJoinLine(pasted));
        }
        if (pasted == null && prompter.asks()) {
            for (String given : options.all(Opt.NOTIFY)) {
                offerExtras(given);
            }
            if (!options.has(Opt.NOTIFY)) {
                addChannel();
            }
            if (options.has(Opt.NOTIFY) && prompter.agrees("Send a daily summary?", true)) {
                summary();
            }
            SetupDrill.offer(options, prompter).ifPresent(commands::add);
            if (options.has(Opt.NOTIFY) && !options.has(Opt.PING)) {
                SetupPing.ask(options, prompter);
            }
        }
    }

    /** Shows the menu and runs the chosen item. Returns whether setup should go on to connect a phone. */
    boolean changeOneThing() throws IOException {
        String heading = options.peerId() + " is set up, in the group " + options.get(Opt.GROUP, Opt.GROUP.byDefault) + ".";
        MenuItem item = MenuItem.ask(heading, prompter);
        switch (item) {
            case ADD_SENSOR -> addSensors(true);
            case ADD_CHANNEL -> addChannel();
            case SUMMARY -> summary();
            case NETWORK -> Hardware.askInterface(options, prompter, sysfs);
            case REMOVE_SENSOR -> removeSensors();
            case REMOVE_CHANNEL -> removeChannels();
            case REPLACE_PROBE -> replaceProbe();
            case LOCK_OUT -> revokeAccess();
            case PING -> SetupPing.ask(options, prompter);
            case ADD_PERSON -> addPerson();
            case REMOVE_PERSON -> commands.addAll(people.remove());
            case NOTHING -> wantsJoinLine = true;
            default -> reviewsSensors = item == MenuItem.LIMITS;
        }
        return item == MenuItem.PHONE || item == MenuItem.LOCK_OUT;
    }

    private void title() throws IOException {
        String title = prompter.ask("The lab's title for the dashboard and reports, such as Virology (Enter to skip)", "", answer -> {
            // This throws if the peer would reject the title.
            new CatalogDesk(Catalog.EMPTY, Set.of()).set(GroupSetting.TITLE.key(), answer.isEmpty() ? null : answer);
            return answer;
        });
        if (!title.isEmpty()) {
            commands.add(List.of("set", GroupSetting.TITLE.key(), title));
        }
    }

    private void addSensors(boolean offersBluetooth) throws IOException {
        List<AttachedSensor> found = unused(probes.withOptions());
        String likely = found.stream().filter(AttachedSensor::isLikelyWanted).map(sensor -> Integer.toString(found.indexOf(sensor) + 1))
                .collect(Collectors.joining(","));
        Map<String, NewSensor> added = prompter.ask("Sensors to record: " + (found.isEmpty() ? "" : "numbers from the list, ")
                + "a source such as exec:COMMAND or listen:8086, or none", likely.isEmpty() ? "none" : likely,
                answer -> options.attempt(() -> addSensors(answer, found)));
        for (SensorSpec spec : options.sensors()) {
            if (added.containsKey(spec.id())) {
                askSettings(spec, added.get(spec.id()).label(), added.get(spec.id()).celsius());
            }
        }
        if (offersBluetooth) {
            reviewsSensors |= new SetupBluetooth(options, prompter, new BluetoothRadio(sysfs)).offer();
        }
    }

    /** Prints and returns the attached sensors that none of the given sources reads. */
    private List<AttachedSensor> unused(List<SensorSpec> used) throws IOException {
        List<AttachedSensor> found = Hardware.sensors(sysfs).stream().filter(sensor -> used.stream().noneMatch(sensor::isReadBy)).toList();
        prompter.list(found.isEmpty()
                ? "No new sensor was found. A DS18B20 on a Raspberry Pi needs dtoverlay=w1-gpio: see guide/sensors.md."
                : "Detected sensors:", found, AttachedSensor::label);
        return found;
    }

    /** Adds the sensors that the answer selects, by list numbers or as a source, and returns them keyed by id. */
    private Map<String, NewSensor> addSensors(String answer, List<AttachedSensor> found) {
        if (answer.matches("[\\d,\\s]+")) {
            Map<String, NewSensor> added = new HashMap<>();
            Prompter.pickAll(answer, found)
                    .forEach(sensor -> added.put(options.addSensor(sensor.source(), 0), new NewSensor(sensor.label(), sensor.celsius())));
            return added;
        }
        new ServicePaths(options).check(answer);
        return answer.equals("none") ? Map.of()
                : Map.of(options.addSensor(answer, options.sensors().size()), new NewSensor(Opt.SENSOR.show(answer), null));
    }

    private void askSettings(SensorSpec spec, String label, Double celsius) throws IOException {
        String id = hadSeveralSensors ? SourceIds.ask(spec, options, prompter) : spec.id();
        if (STREAMS.contains(spec.source())) {
            reviewsSensors = true;
        } else if (prompter.asks() && !spec.source().equals("none")) {
            sensorSettings.add(SensorSettings.ask(prompter, id, label,
                    sensorSettings.stream().map(SensorSettings::name).toList(), celsius));
        }
    }

    private List<SensorSpec> listSensors() {
        SavedLogbook logbook = new SavedLogbook(options.peerDir());
        List<SensorSpec> sensors = probes.withOptions();
        prompter.list("Sensors of this host:", sensors,
                spec -> logbook.names().name(spec.id()) + " (" + Opt.SENSOR.show(spec.source() + " " + spec.argument()).strip() + ")"
                        + (logbook.isLeftover(spec, options.peerId()) ? ", replaced or moved" : ""));
        return sensors;
    }

    private void removeSensors() throws IOException {
        List<SensorSpec> sensors = listSensors();
        List<SensorSpec> gone = prompter.ask("Which to remove (Enter for none)", "", answer -> Prompter.pickAll(answer, sensors));
        if (!gone.isEmpty()) {
            probes.remove(gone);
            prompter.say("Existing readings are kept. To swap in a new probe and keep the rules, choose 'Replace a probe' instead.");
        }
    }

    /** Gives the new probe its own id, so that it does not inherit the calibration, and the old name, so that the rules apply. */
    private void replaceProbe() throws IOException {
        Catalog names = new SavedLogbook(options.peerDir()).names();
        List<SensorSpec> sensors = listSensors();
        SensorSpec old = prompter.ask("Probe to replace", "", answer -> Prompter.pick(answer, sensors));
        List<AttachedSensor> found = unused(sensors);
        String id = prompter.ask("New probe: a number from the list, a source, or none", found.size() == 1 ? "1" : "none",
                answer -> options.attempt(() -> {
                    List<String> added = List.copyOf(addSensors(answer, found).keySet());
                    if (added.size() > 1 || sensors.stream().anyMatch(spec -> added.contains(spec.id()))) {
                        throw new IllegalArgumentException("choose one sensor that is not in use");
                    }
                    return added.isEmpty() ? "" : added.get(0);
                }));
        if (!id.isEmpty()) {
            probes.remove(probes.withOptions().stream().filter(spec -> spec.id().equals(old.id())).toList());
            replaced.add(old.id());
            sensorSettings.add(new SensorSettings(id, names.name(old.id()), "", true, true));
        }
    }

    /**
     * Replaces the group key and offers to replace each ntfy topic. Both grant access: a dashboard link can allow changes, and anyone who
     * knows a topic can read and acknowledge alarms.
     */
    private void revokeAccess() throws IOException {
        if (!options.key().isNamed()) {
            throw new IllegalArgumentException("this group has no key that setup could change: see reference/security.md");
        }
        people.sayWhoStays();
        if (options.has(Opt.NOTIFY)) {
            removeChannels();
        }
        List<String> channels = new ArrayList<>();
        for (String channel : options.all(Opt.NOTIFY)) {
            String renewed = channel;
            for (NtfyTopic topic : NtfyTopic.in(channel)) {
                if (prompter.agrees("Replace the topic " + topic.name() + "? All its phones must then subscribe again.", true)) {
                    renewed = renewed.replaceFirst("(?s)^([^?]*/|.*[?&]to=|.*,)" + Pattern.quote(topic.name()) + "(?=[/?&,]|$)",
                            "$1" + newTopic());
                }
            }
            channels.add(renewed);
        }
        options.set(Opt.NOTIFY, channels);
        options.key().use(List.of(GroupKey.random()));
        hasNewKey = true;
        prompter.say("With the new key, all links to the dashboard stop working. Passwords of mail and chat channels do not change."
                + "\nThe device token does not change either.");
        if (options.has(Opt.HTTP_TOKEN_FILE)) {
            prompter.say("Warning: the token in " + options.get(Opt.HTTP_TOKEN_FILE, "") + " still opens the dashboard: change it too.");
        }
    }

    private void removeChannels() throws IOException {
        List<String> channels = options.all(Opt.NOTIFY);
        prompter.list("Channels of this host:", channels,
                channel -> Opt.NOTIFY.show(channel) + NtfyTopic.in(channel).stream().map(topic -> " " + topic.name())
                        .collect(Collectors.joining()));
        List<String> gone = prompter.ask("Which to remove (Enter for none)", "", answer -> Prompter.pickAll(answer, channels));
        options.set(Opt.NOTIFY, channels.stream().filter(channel -> !gone.contains(channel)).toList());
    }

    static String newTopic() {
        return "sensornet-" + SetupGroup.randomWord(TOPIC_LENGTH);
    }

    private void addPerson() throws IOException {
        SetupPeople.Newcomer person = people.ask();
        Optional<List<String>> command = people.command(person);
        if (command.isPresent()) {
            commands.add(command.get());
            addsPerson = true;
            return;
        }
        Optional<String> known = options.all(Opt.NOTIFY).stream().filter(channel -> !NtfyTopic.in(channel).isEmpty()).findFirst();
        String channel = known.isEmpty() ? askChannel(person::channel)
                : addChannel(NtfyTopic.siblingUrl(known.get(), newTopic()), person::channel);
        addsPerson = !channel.isEmpty();
        if (addsPerson) {
            people.explainExclusions(person);
        }
    }

    private void addChannel() throws IOException {
        offerExtras(askChannel(url -> url));
    }

    /** Asks for a channel URL, passes it through {@code toChannel}, and adds the result. Returns the channel, or "" if declined. */
    private String askChannel(UnaryOperator<String> toChannel) throws IOException {
        prompter.say("\nAlarms reach a phone through the ntfy app, without an account. Its public server, ntfy.sh, is an external"
                + "\nservice: it would see the messages, with your sensors' names and values.");
        if (prompter.agreesExplicitly("Send alarms through ntfy.sh?")) {
            return addChannel("ntfy://" + newTopic(), toChannel);
        }
        prompter.say("A server that is only on this network cannot reach your phone when you are away. For iPhones, a server needs"
                + "\nupstream-base-url, and its messages then count against the daily quota of ntfy.sh.");
        return prompter.ask("Your own ntfy server (http://HOST:PORT), a channel URL (see reference/notifications.md), or none", "none",
                answer -> answer.equals("none") ? "" : addChannel(answer, toChannel));
    }

    /** Adds and returns the channel for the answer. A server URL without a path gets a new random ntfy topic. */
    private String addChannel(String answer, UnaryOperator<String> toChannel) throws IOException {
        String url = answer.replaceFirst("^(?:http|ntfy(?=s?://.*[.:]))(s?://[^/?]+)/?$", "ntfy$1/" + newTopic());
        String channel = toChannel.apply(withDefaultPriority(url));
        new ServicePaths(options).check(channel);
        return options.attempt(() -> {
            options.add(Opt.NOTIFY, List.of(channel));
            return channel;
        });
    }

    /** Adds {@code priority=5} to an ntfy URL that has no priority. Only that priority can override Do Not Disturb. */
    static String withDefaultPriority(String channel) {
        return channel.matches("(?is)\\s*([^=:/]*=)?ntfys?://.*") ? HostChannels.with(channel, "priority", "5") : channel;
    }

    private void offerExtras(String channel) throws IOException {
        if (NtfyTopic.in(channel).isEmpty()) {
            return;
        }
        String withButtons = offer(named(channel), "reply", "yes",
                "Add buttons to acknowledge alarms from anywhere? Anyone who knows the topic can use them.");
        // Offer dark= for one topic only: renewing its scheduled message uses 96 of the 250 daily messages that ntfy.sh allows a site.
        boolean offersDark = NtfyTopic.in(channel).size() == 1
                && options.all(Opt.NOTIFY).stream().noneMatch(each -> HostChannels.has(each, "dark"));
        String withExtras = !offersDark ? withButtons
                : offer(withButtons, "dark", "45m", "Get notified when all hosts have been down for 45 minutes, as in a power failure?");
        options.set(Opt.NOTIFY, options.all(Opt.NOTIFY).stream().map(each -> each.equals(channel) ? withExtras : each).toList());
    }

    /**
     * Asks for the user's name and uses it as the channel's name, so that reports do not say "acknowledged by ntfy-5844f3". A channel that
     * may already be in use is left unchanged, because renaming it would change its id.
     */
    private String named(String channel) throws IOException {
        boolean mayBeInUse = hadChannels || !new SavedLogbook(options.peerDir()).hosts().isEmpty();
        if (mayBeInUse || !prompter.isOnTerminal() || !ChannelOption.parse(channel).name().isEmpty()) {
            return channel;
        }
        return people.askName("Your name, so that reports say who has acknowledged an alarm", "owner") + "=" + channel.strip();
    }

    private String offer(String url, String parameter, String value, String question) throws IOException {
        return HostChannels.has(url, parameter) || !prompter.agrees(question, true) ? url : HostChannels.with(url, parameter, value);
    }

    private void summary() throws IOException {
        String zone = ZoneId.systemDefault().getId();
        String schedule = prompter.ask("Time and time zone of the summary", "08:00 " + zone,
                answer -> SummarySchedule.parse("daily " + answer + (answer.contains(" ") ? "" : " " + zone)).text());
        commands.add(List.of("summary", "add", schedule));
    }
}
