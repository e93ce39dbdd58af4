package sensornet.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import sensornet.cli.common.Opt;

/** The headings under which {@code --help} lists a peer's options, everyday ones first. */
enum HelpSection {
    EVERYDAY("Everyday", Opt.PEER_ID, Opt.SENSOR, Opt.SENSOR_INTERVAL, Opt.NOTIFY, Opt.BIND, Opt.KEEP_DATA, Opt.KEY_FILE, Opt.GROUP),
    PROTOCOL("Heartbeats and elections", Opt.HEARTBEAT_INTERVAL, Opt.HEARTBEAT_TIMEOUT, Opt.ELECTION_TIMEOUT, Opt.JOIN_TIMEOUT,
            Opt.PRIORITY, Opt.QUORUM, Opt.SHOW_ELECTION),
    SENSORS("Sensors and alarms", Opt.SENSOR_OPTION, Opt.MAX_SENSORS, Opt.SHOW_READINGS, Opt.PING, Opt.PING_INTERVAL),
    RECORD("Storage", Opt.DATA_DIR, Opt.LOG_DIR, Opt.FSYNC, Opt.KEEP_FOR, Opt.ARCHIVE),
    PAGE("Dashboard", Opt.HTTP_PORT, Opt.HTTP_BIND, Opt.MDNS, Opt.HTTP_TOKEN_FILE),
    NETWORK("Network and keystores", Opt.PORT, Opt.BROADCAST_PORT, Opt.BROADCAST_ADDRESS, Opt.SEED, Opt.TLS_KEYSTORE,
            Opt.TLS_PASSWORD_FILE);

    private final String heading;
    private final List<Opt> options;

    HelpSection(String heading, Opt... options) {
        this.heading = heading;
        this.options = List.of(options);
    }

    /** Returns the help text of all options, by section. Options without a section come last, under "Other". */
    static String render(CommandLine.Help help) {
        StringBuilder text = new StringBuilder();
        List<OptionSpec> rest = new ArrayList<>(help.commandSpec().options());
        for (HelpSection section : values()) {
            List<OptionSpec> own = section.options.stream().map(opt -> help.commandSpec().findOption(opt.flag)).toList();
            rest.removeAll(own);
            text.append(section(section.heading, own, help));
        }
        return text.append(section("Other", rest, help)).toString();
    }

    private static String section(String heading, List<OptionSpec> options, CommandLine.Help help) {
        return String.format("%n%s:%n", heading)
                + help.optionListExcludingGroups(options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
    }
}
