package sensornet.cli.setup;

import java.io.IOException;
import java.util.List;
import sensornet.client.AlarmStatus;
import sensornet.client.PeerClient;
import sensornet.client.SensorStatus;
import sensornet.domain.health.Finding;
import sensornet.domain.health.FindingList;
import sensornet.monitor.findings.MemberFindings;

/** The summary that ends an interactive setup: which sensors are monitored, who is notified, and what to do next. */
record SetupEnding(List<String> monitored, List<String> notified, List<Finding> findings) {
    static SetupEnding of(PeerClient peer) throws IOException {
        List<String> monitored = peer.sensors().stream().filter(sensor -> List.of("ok", "past_limit", "alarm").contains(sensor.state()))
                .map(SensorStatus::name).toList();
        List<String> notified = peer.alarms().channels().stream().filter(each -> !each.kind().equals("ping") && !each.hosts().isEmpty())
                .map(AlarmStatus.Channel::name).toList();
        return new SetupEnding(monitored, notified, peer.get(FindingList.PATH, PeerClient::findings).all());
    }

    String text(boolean needsPaste) {
        return "The group monitors " + (monitored.isEmpty() ? "no sensor" : String.join(", ", monitored))
                + ". Alarms go to " + (notified.isEmpty() ? "nobody" : String.join(", ", notified)) + ".\n"
                + (needsPaste ? "Next: paste the join line into 'sudo peer setup --join' on each other host." : nextStep());
    }

    private String nextStep() {
        if (notified.isEmpty()) {
            return "Next: to get alarms on a phone, run 'sudo peer setup' and choose 'Add a channel'.";
        }
        if (findings.isEmpty()) {
            return "Setup is done. At any time, 'sudo peer doctor' checks whether alarms can reach you.";
        }
        Finding worst = findings.get(0);
        if (monitored.isEmpty() && worst.severity() == Finding.Severity.ADVICE) {
            return "Next: run 'sudo peer setup', and choose 'Add a sensor' or 'Names and limits'.";
        }
        return worst.kind().equals(MemberFindings.ALONE) ? "Next: run 'sudo peer setup --join' on a second host, in case this one fails."
                : "Next, resolve this: " + worst.line() + ".";
    }
}
