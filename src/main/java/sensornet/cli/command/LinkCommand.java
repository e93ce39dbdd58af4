package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.cli.ChangeOptions;
import sensornet.cli.ChangeTarget;
import sensornet.cli.PeerOptions;
import sensornet.cli.Subcommand;
import sensornet.cli.UsageException;
import sensornet.cli.setup.QrPicture;
import sensornet.client.HttpText;
import sensornet.client.PeerClient;

/** The {@code link} command, which prints the dashboard's URL with its token, as text and as a QR code. */
public final class LinkCommand implements Subcommand {
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("link");
        ChangeOptions.addTo(spec);
        spec.addOption(OptionSpec.builder("--change")
                .description("Print a link that also allows changes: acknowledge alarms, add rules, name sensors.").build());
        spec.usageMessage().header("Shows the dashboard's URL with its token, and a QR code for a phone.", "",
                "  java -jar peer.jar link --key-file group.key", "      a read-only link",
                "  java -jar peer.jar link --key-file group.key --change", "      a link that also allows changes", "");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        boolean change = line.hasMatchedOption("--change");
        ChangeTarget target = target(line, change);
        // With a group key, the TLS port also serves plain HTTP, which the link uses.
        String url = HttpText.url(target.viewToken().isEmpty() ? target.page() : target.page().replaceFirst("^https://", ""));
        String link = byGroupName(url, target) + "/" + (target.viewToken().isEmpty() ? "" : "?token=" + target.viewToken())
                + (change ? "#change=" + target.token() : "");
        out.println(link);
        QrPicture.print(link, out);
        if (link.matches("https?://(127\\.|localhost|\\[::1]).*")) {
            err.println("peer: this address works on this machine only: for a phone, start the peers with --bind and --key-file, or with"
                    + " --http-bind");
        }
        return OK;
    }

    /** Finds the peer to link to. A read-only link to a group without a key needs no token, so any peer that responds will do. */
    private static ChangeTarget target(ParseResult line, boolean change) throws UsageException, IOException {
        try {
            return ChangeOptions.targetBySearch(line); // This host's dashboard may listen only on loopback.
        } catch (IOException e) {
            if (change || !PeerOptions.keys(line).isEmpty()) {
                throw e;
            }
            List<String> pages = PeerOptions.find(line);
            return new ChangeTarget(PeerOptions.client(line), pages.get(0), "", "");
        }
    }

    /** Replaces the URL's host with the group's {@code --mdns} name, if any, so that the link still works if that host fails. */
    private static String byGroupName(String url, ChangeTarget target) throws IOException {
        String name = new PeerClient(target.client(), target.page(), TIMEOUT_MS).get("/address", answer -> answer.text("name"));
        return name.matches("[A-Za-z0-9._-]+") ? url.replaceFirst("//.*:", "//" + name + ":") : url;
    }
}
