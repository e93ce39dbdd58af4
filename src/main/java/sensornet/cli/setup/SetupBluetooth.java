package sensornet.cli.setup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.program.BluetoothRadio;

/** Offers the {@code bluetooth} source during setup, and passes it to other hosts through the join line. */
record SetupBluetooth(HostOptions options, Prompter prompter, BluetoothRadio radio) {
    /** The join line variable that holds the Bluetooth source. Releases without Bluetooth support ignore it. */
    static final String JOIN_VARIABLE = "BLUETOOTH";

    /** Returns the host's Bluetooth source as {@code bluetooth[:ADDRESSES]}, or "" if it has none. */
    static String source(HostOptions host) {
        Optional<SensorSpec> spec = host.sensors().stream().filter(SensorSpec::isBluetooth).findAny();
        return spec.map(each -> each.source() + (each.argument().isEmpty() ? "" : ":" + each.argument())).orElse("");
    }

    /** Returns whether the (nullable) join line has a Bluetooth source. Other sources are ignored, as they could run a command. */
    static boolean isInJoinLine(JoinLine line) {
        return line != null && line.options().getOrDefault(JOIN_VARIABLE, "").matches("bluetooth(:.*)?");
    }

    /**
     * Offers to add the Bluetooth source, and returns whether it was added. The default is no, because a Raspberry Pi has an adapter even
     * in a lab with only wired probes.
     */
    boolean offer() throws IOException {
        boolean canOffer = prompter.isOnTerminal() && radio.hasAdapter() && source(options).isEmpty();
        if (!canOffer || !prompter.agrees("This host has Bluetooth. Record the Bluetooth thermometers in range?", false)) {
            return false;
        }
        options.addSensor(BluetoothRadio.SOURCE, 0);
        return true;
    }

    /**
     * Warns about problems with this host's Bluetooth source. Then adopts the join line's source, if this host already uses Bluetooth or is
     * able to. {@code pasted} is null without a join line.
     */
    void configure(JoinLine pasted) throws IOException {
        boolean hasSource = !source(options).isEmpty();
        if (hasSource) {
            prepare().forEach(problem -> prompter.say("Warning: this host cannot hear Bluetooth thermometers: " + problem));
        }
        if (!isInJoinLine(pasted)) {
            return;
        }
        List<String> problems = hasSource ? List.of() : prepare();
        if (problems.isEmpty()) {
            options.addSensor(pasted.options().get(JOIN_VARIABLE), options.sensors().size());
        } else {
            prompter.say(pasted.host() + " listens to Bluetooth thermometers, but this host cannot."
                    + " To enable that, fix the following and join again:\n  " + String.join("\n  ", problems));
        }
    }

    /** Offers to unblock the radio if rfkill blocks it, and returns the problems that remain. */
    private List<String> prepare() throws IOException {
        if (radio.isBlocked() && prompter.isOnTerminal() && prompter.agrees("Bluetooth is switched off (rfkill). Switch it on?", true)) {
            try {
                radio.unblock();
            } catch (IOException e) {
                prompter.say("Switching Bluetooth on requires root."); // The check below reports the command to run.
            }
        }
        BluetoothRadio.Check check = radio.check();
        if (!check.remark().isEmpty()) {
            prompter.say("Note: " + check.remark());
        }
        return check.problems();
    }
}
