package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import sensornet.base.host.ToolOutput;
import sensornet.cli.common.ChangeOptions;
import sensornet.cli.common.Opt;
import sensornet.cli.common.UsageException;

/** The systemd unit of one peer. */
public record SystemService(String peerId) {
    static final Path CONFIG = Path.of("/etc/sensornet");
    /** The unit's command line gives these options, so the option files cannot change them. */
    static final Map<Opt, String> FIXED = Map.of(Opt.KEEP_DATA, "true", Opt.DATA_DIR, ChangeOptions.OF_SERVICE.toString(),
            Opt.LOG_DIR, "/var/log/sensornet");
    static final String USER = "sensornet";
    /** The timeout for controlling the unit. At startup a peer may repair its history, which takes minutes on a slow host. */
    private static final Duration CONTROL_TIMEOUT = Duration.ofMinutes(15);

    public String unit() {
        return "sensornet-peer@" + peerId;
    }

    /** Returns whether systemd is running and this unit reads its options from the given file. */
    boolean reads(Path options) {
        ToolOutput files = ToolOutput.of("systemctl", "show", "--property=EnvironmentFiles", unit());
        return files.succeeded() && files.text().contains(options.toString());
    }

    /** Returns the variables that the unit and its drop-ins set, or empty if it does not read that file or cannot be read itself. */
    Optional<Map<String, String>> variables(Path options) {
        try {
            return reads(options) ? Optional.of(new ServiceUnit(Path.of("/"), unit() + ".service").variables()) : Optional.empty();
        } catch (IOException | UsageException e) {
            return Optional.empty(); // Only root may be able to read a drop-in that has a password.
        }
    }

    /** Returns a problem and its fix if the service would ignore this value in its option files. */
    static Optional<String> ignores(Opt opt, String value) {
        if (!FIXED.containsKey(opt) || FIXED.get(opt).equalsIgnoreCase(value.replaceFirst("/+$", ""))) {
            return Optional.empty();
        }
        return Optional.of("the service ignores " + opt.flag + " " + value + " (" + opt.variable() + "), and always uses " + FIXED.get(opt)
                + ": leave it out" + (opt == Opt.KEEP_DATA ? "" : ", and see 'Using another disk' in guide/installation.md"));
    }

    /** Returns whether the unit's effective setting, including the user's overrides, has the given value. */
    boolean has(String setting, String value) {
        return ToolOutput.of("systemctl", "show", "--property=" + setting, unit()).text().equals(setting + "=" + value);
    }

    /** Returns true if the service's user cannot read the file. Returns false if that cannot be tested, such as without root. */
    boolean cannotRead(String file) {
        return !ToolOutput.of("runuser", "-u", USER, "--", "test", "-r", file).succeeded()
                && ToolOutput.of("runuser", "-u", USER, "--", "true").succeeded() && has("User", USER);
    }

    boolean startsAtBoot() {
        return ToolOutput.of("systemctl", "is-enabled", unit()).succeeded();
    }

    void restart() throws IOException {
        control("enable");
        control("restart");
    }

    void disable() throws IOException {
        control("disable");
        control("stop");
    }

    private void control(String verb) throws IOException {
        ToolOutput output = ToolOutput.of(CONTROL_TIMEOUT, "systemctl", verb, unit());
        if (!output.succeeded()) {
            throw new IOException("systemctl " + verb + " " + unit() + " failed ("
                    + output.text().lines().findFirst().orElse("no reason given") + "): see sudo peer doctor, and journalctl -u " + unit());
        }
    }
}
