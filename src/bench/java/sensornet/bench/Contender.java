package sensornet.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Who is measured: how one process of it is started. All read the same lines from stdin and say their views alike. */
abstract class Contender {
    /** The product as it is, with its default options. */
    static final Contender OURS = ours("ours");
    /** The release before this one, which scripts/bench.sh builds from the history. */
    static final Contender PREVIOUS = ours("0.4.0");
    static final Contender OURS_TLS = ours("ours-tls", "--tls-keystore", Certificates.DIR + "/{id}.p12", "--tls-password-file",
            Certificates.DIR + "/{id}.password");
    static final Contender OURS_FSYNC = ours("ours-fsync", "--fsync");

    /** As the Debian package starts it: with an archive of the classes that a start needs. */
    static final Contender OURS_INSTALLED = new Contender("ours-installed", true) {
        @Override
        List<String> command(Group group, int index, List<String> flags) {
            List<String> command = new ArrayList<>(List.of("env", "CACHE_DIRECTORY=" + Path.of("target/bench/archive").toAbsolutePath(),
                    "JAVA_HOME=" + System.getProperty("java.home"), "JAVA_OPTS=" + String.join(" ", flags), "scripts/peer"));
            command.addAll(options(group, index));
            return command;
        }
    };

    /** Bare sockets. */
    static final Contender FLOOR = floor("floor", "plain");
    /** Bare sockets, and no row before everybody has said that it has the reading. */
    static final Contender FLOOR_ACKED = floor("floor-acked", "acked");
    /** As {@link #FLOOR_ACKED}, and nobody says so before it has forced the reading to a file: one fsync for all that have come. */
    static final Contender FLOOR_FSYNC = floor("floor-fsync", "forced");

    static final Contender JGROUPS_TCP = jgroups("tcp", 1);
    static final Contender JGROUPS_NIO = jgroups("nio", 1);
    static final Contender JGROUPS_TCP_PACKED = jgroups("tcp", 100);
    static final Contender JGROUPS_NIO_PACKED = jgroups("nio", 100);

    final String name;
    /** Whether all may be started at the same time and find each other; else one after the other. */
    final boolean startsTogether;

    private Contender(String name, boolean startsTogether) {
        this.name = name;
        this.startsTogether = startsTogether;
    }

    /** @param flags of Java, the same for all */
    abstract List<String> command(Group group, int index, List<String> flags);

    Path jar() {
        return Path.of(this == PREVIOUS ? "target/bench/peer-" + name + ".jar" : "target/peer.jar").toAbsolutePath();
    }

    /** Such as {@code status}, from the jar of this contender. */
    List<String> subcommand(String... words) {
        return java(List.of("-jar", jar().toString()), words);
    }

    private static List<String> java(List<String> flags, String... rest) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(flags);
        command.addAll(List.of(rest));
        return command;
    }

    private static Contender ours(String name, String... more) {
        return new Contender(name, true) {
            @Override
            List<String> command(Group group, int index, List<String> flags) {
                List<String> command = java(flags, "-jar", jar().toString());
                command.addAll(options(group, index));
                for (String option : more) {
                    command.add(option.replace("{id}", group.ids.get(index)));
                }
                return command;
            }
        };
    }

    private static List<String> options(Group group, int index) {
        return List.of("--peer-id", group.ids.get(index), "--sensor", "stdin", "--bind", group.host(index),
                "--broadcast-port", Integer.toString(group.broadcastPort),
                "--data-dir", group.base.resolve("data").toString(), "--log-dir", group.base.resolve("logs").toString());
    }

    private static Contender floor(String name, String mode) {
        return new Contender(name, true) {
            @Override
            List<String> command(Group group, int index, List<String> flags) {
                int last = group.ids.size() - 1;
                return java(flags, "-cp", System.getProperty("java.class.path"), FloorPeer.class.getName(), group.ids.get(index),
                        group.base.resolve("data").toString(), group.host(last), "" + group.ports.get(0), String.join(",", group.ids),
                        mode);
            }
        };
    }

    private static Contender jgroups(String transport, int pack) {
        return new Contender("jgroups-" + transport + (pack > 1 ? "-packed" + pack : ""), false) {
            @Override
            List<String> command(Group group, int index, List<String> flags) {
                String hosts = IntStream.range(0, group.ids.size())
                        .mapToObj(i -> group.host(i) + "[" + group.ports.get(i) + "]").collect(Collectors.joining(","));
                return java(flags, "-Dbench.host=" + group.host(index), "-Dbench.port=" + group.ports.get(index), "-Dbench.hosts=" + hosts,
                        "-Djgroups.use.jdk_logger=true", "-Djava.net.preferIPv4Stack=true",
                        "-cp", System.getProperty("java.class.path"), JGroupsPeer.class.getName(),
                        group.ids.get(index), group.base.resolve("data").toString(), transport, "" + pack);
            }
        };
    }
}
