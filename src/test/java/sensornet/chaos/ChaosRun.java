package sensornet.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import sensornet.tls.TestCa;
import java.util.stream.IntStream;

/** One chaos run from beginning to end: hosts, plan, weather, calm, verdict. */
final class ChaosRun {
    private static final long LEVEL_MS = 180_000;

    private final ChaosSettings settings;
    private final Consumer<String> out;
    private final Violations violations;
    private final ChaosLedger ledger;
    private final Survival survival;
    private final ChaosPlan plan;
    private final ChaosReport report;
    private final Instant started = Instant.now();

    ChaosRun(ChaosSettings settings, Consumer<String> out) {
        this.settings = settings;
        this.out = out;
        violations = new Violations(text -> out.accept("VIOLATION " + text));
        ledger = new ChaosLedger(settings.quorum(), violations);
        survival = new Survival(ledger, violations, settings.keepForSeconds());
        plan = ChaosPlan.make(settings.seed(), settings.quorum(), settings.millis());
        report = new ChaosReport(settings);
    }

    /** Returns what was violated; empty if nothing was. */
    List<String> go() throws IOException, InterruptedException {
        if (settings.tls()) {
            makeCertificates();
        }
        Hosts hosts = new Hosts(settings, plan.hosts(), ledger, violations);
        // Ctrl-C: what runs on the hosts must not outlive this process.
        Thread atExit = new Thread(() -> {
            out.accept("STOPPED by a signal from outside: no verdict; logs and data so far: " + settings.dir());
            hosts.close();
        }, "clean-up");
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            weather(hosts, new ChaosReaders(settings, hosts, violations));
        } catch (IOException | RuntimeException e) {
            violations.add("harness", "the run broke off: " + e);
            throw e;
        } finally {
            boolean failed = !violations.isEmpty();
            if (failed) {
                hosts.saveDisks();
            }
            hosts.close();
            Runtime.getRuntime().removeShutdownHook(atExit);
            report.write(violations.texts(), failed);
        }
        return violations.texts();
    }

    /** The certificates are valid however wrong the clock of a host is. */
    private void makeCertificates() {
        TestCa ca = new TestCa("chaos");
        for (int host = 1; host <= plan.hosts(); host++) {
            ca.store(settings.dir(), TestCa.Wish.of("p" + host).from(started.minus(Duration.ofDays(100))));
        }
    }

    private void weather(Hosts hosts, ChaosReaders readers) throws IOException, InterruptedException {
        Director director;
        try (Watcher watcher = new Watcher(hosts, readers, ledger, violations, out)) {
            director = new Director(hosts, violations, watcher, survival, report::story);
            director.run(plan.events(), settings.millis() * 5 / 4 + LEVEL_MS);
            director.calm();
            level(hosts);
            report.figure("longest stand-still", watcher.longestStandstillMs() + " ms (looked at every second)");
        }
        readers.finish();
        stop(hosts);
        verdict(hosts, readers);
        figures(hosts, director);
        report.figure("readers", readers.figure());
    }

    /** No more readings; and those that were fed to the living come out everywhere. */
    private void level(Hosts hosts) throws IOException, InterruptedException {
        for (Host host : hosts.up()) {
            host.peer().feed.stop();
        }
        for (Host host : hosts.up()) {
            if (!host.peer().feed.join(LEVEL_MS)) {
                violations.add("liveness", host.peer() + " does not read its stdin");
            }
        }
        long until = System.nanoTime() + LEVEL_MS * 1_000_000;
        while (true) {
            hosts.pollAll();
            List<Host> up = hosts.up();
            long distinct = up.stream().mapToLong(Host::last).distinct().count();
            if (distinct == 1 && ledger.unseen() == 0 && Settling.oneView(up) != null) {
                return;
            }
            if (System.nanoTime() > until) {
                violations.add("liveness", LEVEL_MS + " ms after the last reading was fed not all are level, "
                        + ledger.unseen() + " readings of living peers were never shown: "
                        + new Settling(hosts).describe(0));
                return;
            }
            Thread.sleep(200);
        }
    }

    private void stop(Hosts hosts) throws IOException, InterruptedException {
        List<Host> up = hosts.up();
        report.survivors(up);
        for (Host host : up) {
            host.peer().signal("TERM");
        }
        for (Host host : up) {
            hosts.awaitLeft(host.peer());
        }
    }

    private void verdict(Hosts hosts, ChaosReaders readers) throws IOException {
        FinalCheck check = new FinalCheck(ledger, violations);
        for (Host host : hosts.all()) {
            check.clock(host.number, new FinalCheck.Clock(host.clock.offsets(), started, Instant.now()));
        }
        List<Path> dirs = report.survivors().stream().map(Host::peerDir).toList();
        if (settings.trims()) {
            check.checkWhatAllHold(dirs, settings.dir().resolve("held"));
        } else {
            check.check(dirs);
        }
        report.figure("rows at the end", check.rows() + " of " + ledger.fed() + " fed");
        report.figure("looked for after faults", survival.found() + " readings were there; " + survival.excused()
                + " were gone with the data of every peer that had them"
                + (settings.trims() ? "; with --keep-for, one reading in " + ChaosRow.STAMPED + " is looked for" : ""));
        List<String> verify = new ArrayList<>(List.of(settings.java().get(0), "-Xmx64m", "-jar",
                settings.jar().toString(), "verify"));
        dirs.forEach(dir -> verify.add(dir.toString()));
        Sh.Result result = Sh.tryToRun(verify.toArray(String[]::new));
        report.figure("verify", "\n" + result.output());
        if (result.code() != 0) {
            violations.add("verify", "exit code " + result.code() + ": " + result.output());
        }
        otherEyes(hosts, readers, dirs);
        Map<String, List<ViewLine>> views = new TreeMap<>();
        for (Host host : hosts.all()) {
            for (ChaosPeer peer : host.peers()) {
                views.put(peer.toString(), peer.log.views());
            }
        }
        new ViewCheck(violations).check(views);
    }

    /** A checker that shares no code with the peers, nor with this program, decides from the files alone. */
    private void otherEyes(Hosts hosts, ChaosReaders readers, List<Path> dirs) throws IOException {
        List<String> command = new ArrayList<>(List.of("python3", "scripts/check-history.py"));
        command.addAll(readers.evidence());
        for (Host host : hosts.all()) {
            for (ChaosPeer peer : host.peers()) {
                command.addAll(List.of("--log", peer.logDir.resolve("console.txt").toString()));
                if (ledger.isAlive(peer.source) && !settings.trims()) {
                    Path fed = peer.logDir.resolve("fed.txt");
                    Files.write(fed, IntStream.rangeClosed(1, ledger.fed(peer.source))
                            .mapToObj(n -> ChaosRow.line(host.number, peer.run, n)).toList());
                    command.addAll(List.of("--fed", fed.toString()));
                }
            }
        }
        dirs.forEach(dir -> command.add(dir.toString()));
        Sh.Result result = Sh.tryToRun(command.toArray(String[]::new));
        report.figure("scripts/check-history.py", "\n" + result.output());
        if (result.code() > 0) { // negative: there is no python3
            violations.add("check-history", result.output());
        }
    }

    private void figures(Hosts hosts, Director director) {
        List<ChaosPeer> peers = hosts.all().stream().flatMap(h -> h.peers().stream()).toList();
        report.figure("time", (Instant.now().toEpochMilli() - started.toEpochMilli()) / 1000 + " s");
        report.figure("deeds", director.counts().values().stream().mapToInt(n -> n).sum() + ": " + director.counts());
        report.figure("recovery phases", director.calms() + ", longest until all were well " + director.longestSettleMs()
                + " ms");
        report.figure("processes", peers.size() + "");
        report.figure("elections", peers.stream().mapToInt(p -> p.log.elections()).sum() + "");
        report.figure("merges", peers.stream().mapToInt(p -> p.log.merges()).sum() + "");
        report.figure("views installed", peers.stream().mapToInt(p -> p.log.views().size()).sum() + "");
        report.figure("highest memory", peers.stream().mapToLong(ChaosPeer::maxRssKib).max().orElse(0) / 1024 + " MiB");
        report.figure("network", hosts.traffic());
        report.figure("clocks", hosts.clocksCanBeWrong() ? "wrong at times" : "all right, for there is no C compiler");
    }

    List<String> summary() throws IOException {
        return report.summary();
    }

    Path reportFile() {
        return report.file();
    }
}
