package sensornet.cli.setup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.program.BluetoothRadio;

/** Offers the source {@code bluetooth}, and carries it to further hosts in the join line. */
record SetupBluetooth(HostOptions options, Prompter prompter, BluetoothRadio radio) {
    /** The variable of the join line. Earlier releases ignore it. */
    static final String ON_JOIN_LINE = "BLUETOOTH";

    /** The source of that host with its addresses, or empty. */
    static String source(HostOptions host) {
        Optional<SensorSpec> spec = host.sensors().stream().filter(SensorSpec::isBluetooth).findAny();
        return spec.map(each -> each.source() + (each.argument().isEmpty() ? "" : ":" + each.argument())).orElse("");
    }

    /** Whether the line, which may be null, has this source. No other is taken from it, since that could run a command. */
    static boolean isOn(JoinLine line) {
        return line != null && line.options().getOrDefault(ON_JOIN_LINE, "").matches("bluetooth(:.*)?");
    }

    /** Returns whether the source was added. Enter declines, since a Raspberry Pi has an adapter also in a lab with only wired probes. */
    boolean offer() throws IOException {
        boolean canOffer = prompter.isOnTerminal() && radio.hasAdapter() && source(options).isEmpty();
        if (!canOffer || !prompter.agrees("This host has Bluetooth. Record the Bluetooth thermometers in range?", false)) {
            return false;
        }
        options.addSensor(BluetoothRadio.SOURCE, 0);
        return true;
    }

    /** Says what this host's source still needs, and takes that of the join line, which may be null, if it can run here. */
    void settle(JoinLine pasted) throws IOException {
        boolean hasSource = !source(options).isEmpty();
        if (hasSource) {
            prepare().forEach(problem -> prompter.say("Warning: this host cannot hear Bluetooth thermometers: " + problem));
        }
        if (!isOn(pasted)) {
            return;
        }
        List<String> problems = hasSource ? List.of() : prepare();
        if (problems.isEmpty()) {
            options.addSensor(pasted.options().get(ON_JOIN_LINE), options.sensors().size());
        } else {
            prompter.say(pasted.host() + " listens to Bluetooth thermometers, but this host cannot."
                    + " To enable that, fix the following and join again:\n  " + String.join("\n  ", problems));
        }
    }

    /** Returns the problems that remain. */
    private List<String> prepare() throws IOException {
        if (radio.isBlocked() && prompter.isOnTerminal() && prompter.agrees("Bluetooth is switched off (rfkill). Switch it on?", true)) {
            try {
                radio.unblock();
            } catch (IOException e) {
                prompter.say("Switching Bluetooth on requires root."); // the check gives the command
            }
        }
        BluetoothRadio.Check check = radio.check();
        if (!check.remark().isEmpty()) {
            prompter.say("Note: " + check.remark());
        }
        return check.problems();
    }
}
