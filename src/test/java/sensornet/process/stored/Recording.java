package sensornet.process.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.chaos.WallClock;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.stored.Expectation.Match;

/** Runs an old release for a {@link Scenario}, and collects what must come out of its directory. */
final class Recording {
    /** The hosts' clocks start in the past, so that a directory is already old on the day when it is stored. */
    static final Instant START = Instant.parse("2025-06-10T07:00:00Z");

    private final Release release;
    private final Scenario scenario;
    private final Peers peers;
    private final PeerProcess.Launch program;
    private final WallClock clock;
    private final List<Expectation> expectations = new ArrayList<>();
    private long offsetSeconds;

    Recording(Release release, Scenario scenario, PeerProcess.Launch program, Peers peers) throws IOException {
        this.release = release;
        this.scenario = scenario;
        this.program = program;
        this.peers = peers;
        Path library = WallClock.library(peers.dir());
        assertNotNull(library, "setting the hosts' clocks needs a C compiler");
        clock = new WallClock(peers.dir().resolve("clock"), library);
        setClock(START);
    }

    Release release() {
        return release;
    }

    boolean since(String version) {
        return release.isAtLeast(version);
    }

    /** Returns a scratch directory, which contains {@link #data}. */
    Path folder() {
        return peers.dir();
    }

    Path data() {
        return folder().resolve("data");
    }

    Instant now() {
        return Instant.now().plusSeconds(offsetSeconds).truncatedTo(ChronoUnit.SECONDS);
    }

    void setClock(Instant time) throws IOException {
        offsetSeconds = Duration.between(Instant.now(), time).toSeconds();
        clock.set(offsetSeconds);
    }

    StoredHost start(String id, List<String> options) throws IOException {
        return launch(id, List.of(), options).awaitReady();
    }

    /** Starts a host through the command {@code wrapper}, if that is not empty, and returns at once. */
    StoredHost launch(String id, List<String> wrapper, List<String> options) throws IOException {
        List<String> command = Stream.concat(wrapper.stream(), environment().stream()).toList();
        List<String> all = new ArrayList<>(options);
        all.addAll(Peers.QUICK);
        if (scenario.keepsData()) {
            all.add("--keep-data");
        }
        PeerProcess.Launch launch = new PeerProcess.Launch(command, program.jvm(), program.program());
        return StoredHost.launch(Site.of(peers), id, launch, since("0.3.0"), all);
    }

    /** Runs a command of the old release in {@link #folder}, and returns its output. */
    String run(StoredHost host, List<String> words) throws IOException {
        List<String> command = new ArrayList<>(environment());
        command.addAll(List.of(PeerProcess.javaCommand(), "-XX:TieredStopAtLevel=1", "-Duser.name=Maria"));
        command.addAll(program.program());
        command.addAll(words);
        command.addAll(List.of("--peer", host.process().httpAddress(), "--data-dir", data().toString()));
        Process process = new ProcessBuilder(command).directory(folder().toFile()).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), output);
        return output;
    }

    private List<String> environment() {
        Stream<String> fixed = Stream.of("env", "-u", "SUDO_USER", "TZ=UTC", "LC_ALL=C.UTF-8");
        return Stream.concat(fixed, clock.environment().entrySet().stream().map(Object::toString)).toList();
    }

    /** Expects the answer that the old release gives now. */
    void expect(StoredHost host, Match match, Question question) throws IOException {
        Question known = question.knownTo(host);
        expect(match, known, known.ask(host));
    }

    /** Expects those lines of the old release's answer that contain a match of the pattern. */
    void expectSome(StoredHost host, Question question, String pattern) throws IOException {
        Question known = question.knownTo(host);
        expect(Match.AT_LEAST, known, known.ask(host).stream().filter(Pattern.compile(pattern).asPredicate()).toList());
    }

    /** Expects lines that follow from the scenario's input. */
    void expect(Match match, Question question, List<String> lines) {
        assertThat(lines).as("the answer to %s", question).isNotEmpty().doesNotContain("");
        expectations.add(new Expectation(match, question, lines));
    }

    void store(String commit) throws IOException {
        Path directory = data().resolve(StoredHost.ID);
        String files = DirectoryZip.files(directory).stream().map(file -> directory.relativize(file).toString())
                .collect(Collectors.joining(" "));
        String kinds = LogbookLine.readAll(directory).stream().map(LogbookLine::kind).distinct().sorted().collect(Collectors.joining(" "));
        List<String> paragraphs = new ArrayList<>();
        paragraphs.add("Written by release %s (%s) with scripts/store-release.sh. Do not edit.\nFiles: %s\nLogbook kinds: %s\n"
                .formatted(release, commit, files, kinds.isEmpty() ? "none" : kinds));
        expectations.forEach(expectation -> paragraphs.add(expectation.text()));
        DirectoryZip.pack(data(), release.archive(scenario));
        Files.writeString(release.expected(scenario), String.join("\n", paragraphs));
    }
}
