package sensornet.cli;

import java.util.Locale;
import sensornet.PeerConfig;
import sensornet.base.Internal;
import sensornet.base.text.Passwords;
import sensornet.notify.NotifySettings;
import sensornet.notify.channel.NotificationService;

/** Every option: its name, its default and its help text. */
@Internal
public enum Opt {
    PEER_ID("--peer-id", "ID", null, "1-64 of A-Z a-z 0-9 . _ -, starting with a letter or digit; also the id"
            + " of its first sensor. Default: a random UUID, or one that an earlier start left in"
            + " --data-dir; with TLS the name in the certificate."),
    GROUP("--group", "NAME", "sensors", "Peers of another group on the same network are ignored."),
    BIND("--bind", "ADDRESS or INTERFACE", "127.0.0.1", "The one interface for all traffic; other peers are told its"
            + " address. The default is this machine only; for a LAN give its interface, such as eth0."),
    PORT("--port", "N", "0", "TCP port for data, acks, heartbeats and elections; 0 = any free port."),
    BROADCAST_PORT("--broadcast-port", "N", "9999", "UDP port of discovery. All peers of a host share it."),
    BROADCAST_ADDRESS("--broadcast-address", "A", null, "Where discovery is broadcast to. Default: the broadcast"
            + " address of --bind's subnet (127.255.255.255 on loopback)."),
    SEED("--seed", "HOST:PORT", null, "A peer to contact directly where broadcast is blocked. PORT is that peer's --port."
            + " Repeatable."),
    HEARTBEAT_INTERVAL("--heartbeat-interval", "D", "5s", "How often the leader sends a heartbeat to the members."),
    HEARTBEAT_TIMEOUT("--heartbeat-timeout", "D", "20s", "Silence after which a hung peer is given up. A killed one is"
            + " noticed at once, by its socket."),
    ELECTION_TIMEOUT("--election-timeout", "D", "5s", "How long to wait for OK, COORDINATOR or a peer's state."),
    JOIN_TIMEOUT("--join-timeout", "D", "2s", "How long a new peer looks for a group before it starts one."),
    SENSOR("--sensor", "[ID=]SOURCE", "mock", """
            Where readings come from. Repeatable. SOURCE is one of:
              mock                       mock weather readings
              iio[:NAME|PATH]            a Linux IIO device; see 'sensors'
              hwmon[:CHIP[/LABEL]|PATH]  a Linux hwmon device; see 'sensors'
              bluetooth[:ADDRESS,...]    all thermometers in range, or only
                                         the given ones; shared by default
              serial:DEVICE[@BAUD]       lines from a serial port, at 9600
                                         baud by default
              listen:PORT                devices send readings over HTTP to
                                         the address of --bind
              exec:COMMAND               a program that runs at every
                                         interval and prints readings
              follow:COMMAND             a program that keeps running and
                                         prints one reading per line
              stdin                      one reading per line
              none                       no sensor
            The default does not apply with --keep-data, or with a --bind that other machines can reach."""),
    SENSOR_OPTION("--sensor-option", "[ID:]KEY=VALUE", null, "For one sensor, or for all: temperature-offset, humidity-offset,"
            + " pressure-offset (added to each value); temperature-range, humidity-range, pressure-range (MIN..MAX; other"
            + " values are rejected); temperature-unit (auto, celsius, milli-celsius);"
            + " humidity-unit (auto, percent, milli-percent); time-limit (D, for one reading; default 10s); of named"
            + " values: map (PATH:NAME), only and drop (NAME,...), dedup (D, without repeats), time-zone (of times without one);"
            + " shared (true: other hosts have the same source, and each measurement is recorded once);"
            + " of listen: token-file (FILE, or none). Repeatable."),
    SENSOR_INTERVAL("--sensor-interval", "D", "15s", "For sources that are polled; 0 = as fast as the group accepts readings."),
    MAX_SENSORS("--max-sensors", "N", Integer.toString(PeerConfig.MAX_SENSORS), "Once the record has N sensors, this peer refuses and"
            + " counts its readings of further sensor ids. Sensors that the record has always continue."),
    NOTIFY("--notify", "[NAME=]URL", null, "Where alarms are sent. Repeatable. URL is one of:\n"
            + NotificationService.listOfUsages().indent(2) + """
            With ?after=30m, an alarm is sent only if it is still unacknowledged then.
            For ntfy, ?reply=yes adds buttons, and ?dark=45m notifies you of a power cut.
            Give the same URL to two or more hosts: one of them sends."""),
    PING("--ping", "URL", null, "Called while the group records, so that a service such as healthchecks.io notices when all hosts are"
            + " dead. Give it to two hosts or more: one of them calls."),
    PING_INTERVAL("--ping-interval", "D", "60s", "How often --ping is called."),
    PRIORITY("--priority", "NAME", "id", "Who wins elections: id = peer ids compared as strings; numeric = ids that are"
            + " numbers by their value."),
    QUORUM("--quorum", "N", "1", "A group of fewer than N peers orders nothing and keeps its readings until it is large"
            + " enough again. Use it with --keep-data."),
    KEEP_DATA("--keep-data", null, "false", "Keep the files of earlier starts with this --peer-id, and fetch only"
            + " missed readings. Without it, the data directory of the peer is cleared at the start; one"
            + " that was ever used with --keep-data is refused."),
    FSYNC("--fsync", null, "false", "Force each batch of readings to the disk before it is acknowledged."),
    KEEP_FOR("--keep-for", "D", null, "Readings older than D, such as 400d, expire from the journal and the CSV files of all peers."
            + " Default: they stay for ever. The same in the whole group."),
    ARCHIVE("--archive", "DIR", null, "What expires because of --keep-for is first written to DIR/YYYY-MM/{sensor id}.csv.gz. Each"
            + " peer needs a DIR of its own."),
    DATA_DIR("--data-dir", "D", "data", "The CSV files and the journal are in D/<peer id>/."),
    LOG_DIR("--log-dir", "D", "logs", "The log is D/<peer id>_log.txt, new at each start (with --keep-data it is"
            + " continued)."),
    SHOW_ELECTION("--show-election", null, "false", "Log each message of an election (ELECTION, OK, COORDINATOR ...) and what it means."),
    SHOW_READINGS("--show-readings", null, null, "Print each new row on the console, with its number. Default: on at a terminal while"
            + " the sensor is mock."),
    HTTP_PORT("--http-port", "N|off", "0", "TCP port of the dashboard, /status and /metrics; 0 = any free port. It"
            + " listens on the address of --bind with TLS, or if that is loopback; otherwise on 127.0.0.1."),
    HTTP_BIND("--http-bind", "ADDRESS|INTERFACE", null, "Where the dashboard listens instead."
            + " Without TLS or a token, everyone who reaches that"
            + " address can read it; changes need a token. Several, such as eth0,wg0, add a VPN."),
    MDNS("--mdns", null, "false", "Answer for the name GROUP.local with the address of --bind, unless another member does: a"
            + " bookmark or a device then finds a living host."),
    KEY_FILE("--key-file", "FILE", null, "The group's key, which 'peer key' makes; the same file on every host. Peers then use mutual"
            + " TLS 1.3, and the dashboard needs a token ('peer link' shows it)."),
    TLS_KEYSTORE("--tls-keystore", "FILE", null, "PKCS12 file with this peer's key and certificate and the group's CA"
            + " (scripts/make-certs.sh makes it). All TCP then uses mutual TLS 1.3, and no other CA is trusted. The certificate"
            + " names the peer id."),
    TLS_PASSWORD_FILE("--tls-password-file", "FILE", null, "File with the password of --tls-keystore, in one line."),
    HTTP_TOKEN_FILE("--http-token-file", "FILE", null, "With TLS or --http-bind: allows viewing the dashboard, /status and /metrics"
            + " without a client certificate. Clients send the token in this file, as Bearer or as the password in a browser.");

    /** As on the command line. */
    public final String flag;
    /** Of the value in the help; null for a switch. */
    final String label;
    /** Null if there is none or it is made at the start. */
    public final String byDefault;
    final String help;

    Opt(String flag, String label, String byDefault, String help) {
        this.flag = flag;
        this.label = label;
        this.byDefault = byDefault;
        this.help = help;
    }

    /** Its name in the environment. */
    public String variable() {
        return "PEER_" + flag.substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    boolean isSwitch() {
        return label == null;
    }

    public boolean isRepeatable() {
        return this == SEED || this == SENSOR || this == SENSOR_OPTION || this == NOTIFY;
    }

    /** A value as it may stand in a message or a table: without secrets. */
    public String show(String value) {
        return this == NOTIFY || this == PING ? NotifySettings.redact(value) : this == SENSOR ? Passwords.hide(value) : value;
    }
}
