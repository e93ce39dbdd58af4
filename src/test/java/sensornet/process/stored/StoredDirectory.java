package sensornet.process.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;

/** The data directory that a release wrote in a scenario. */
record StoredDirectory(Release release, Scenario scenario) {
    /** The host starts alone, so it need not wait for other hosts to answer. */
    private static final List<String> TIMEOUTS = List.of("--join-timeout", "10ms", "--election-timeout", "1s",
            "--heartbeat-interval", "500ms", "--heartbeat-timeout", "5s");

    /** Returns the directory of each release that should have one. A missing file makes its test fail. */
    static Stream<StoredDirectory> of(Scenario scenario) {
        return Release.stored().stream().filter(scenario::isStoredFor).map(release -> new StoredDirectory(release, scenario));
    }

    /** Copies the directory to where {@link #start} expects it, and returns the copy. */
    Path unpack(Site site) throws IOException {
        Path data = Files.createDirectories(site.data());
        DirectoryZip.unpack(release.archive(scenario), data);
        return data.resolve(StoredHost.ID);
    }

    /** Starts the current build on the copy, and waits until it is ready. */
    StoredHost start(Peers peers, String... more) throws IOException {
        return start(Site.of(peers), PeerProcess.Launch.PLAIN, more);
    }

    StoredHost start(Site site, PeerProcess.Launch launch, String... more) throws IOException {
        List<String> options = new ArrayList<>(scenario.options());
        options.addAll(List.of(more));
        options.addAll(TIMEOUTS);
        if (scenario.keepsData()) {
            options.add("--keep-data");
        }
        return StoredHost.launch(site, StoredHost.ID, launch, true, options).awaitReady();
    }

    StoredHost open(Peers peers, String... more) throws IOException {
        unpack(Site.of(peers));
        return start(peers, more);
    }

    List<Expectation> expectations() throws IOException {
        Corrections corrections = new Corrections();
        return Expectation.read(release.expected(scenario)).stream().map(each -> corrections.apply(release, each)).toList();
    }

    @Override
    public String toString() {
        return release + "/" + scenario.name();
    }
}
