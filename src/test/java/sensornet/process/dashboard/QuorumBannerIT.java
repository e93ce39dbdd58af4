package sensornet.process.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import sensornet.process.Browser;
import sensornet.process.PeerProcess;
import sensornet.process.Peers;
import sensornet.process.Readings;

/** Checks what the dashboard and {@code peer status} advise while a group is below its quorum. */
class QuorumBannerIT {
    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void adviceChangesWhenTheMissingHostReturnsWithANewDisk() throws IOException {
        PeerProcess lab1 = peers.start("lab1", "--quorum", "2");
        PeerProcess lab2 = peers.start("lab2", "--quorum", "2");
        lab1.feed(Readings.lines("freezer", 1, 3));
        Peers.awaitSameRows(3, List.of(lab1, lab2));
        try (Browser browser = new Browser(390, 844)) {
            browser.open("http://" + lab1.httpAddress() + "/");
            lab2.kill9();
            browser.awaitText("#health", "only 1 of the 2 hosts");

            peers.start("lab2", "--quorum", "2", "--keep-data=false");
            browser.awaitText("#health", "run them with --quorum 1");
            browser.screenshot(Path.of("target/screenshots/banner-new-disk.png"));
            assertThat(browser.errors()).isEmpty();
        }
        assertThat(peers.ask(lab1, "status").out()).contains("run them with --quorum 1");
    }
}
