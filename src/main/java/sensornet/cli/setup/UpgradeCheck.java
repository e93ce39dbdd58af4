package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sensornet.PeerConfig;
import sensornet.cli.ConfigReader;
import sensornet.cli.LogSetup;
import sensornet.cli.RawOptions;
import sensornet.cli.Secrets;
import sensornet.cli.Subcommands;
import sensornet.cli.UsageException;
import sensornet.internal.message.Errand;
import sensornet.notify.NotifySettings.Destination;
import sensornet.notify.delivery.ChannelSpec;
import sensornet.notify.delivery.SendProblem;

/**
 * Finds the options of this host's services that this release would refuse. The Debian package runs it before it restarts anything, with
 * the names of the enabled and running units, and stops the upgrade if it fails.
 */
public final class UpgradeCheck {
    private UpgradeCheck() {
    }

    public static void main(String[] units) throws IOException {
        LogSetup.ownProcess();
        List<String> refusals = refusals(Path.of("/"), List.of(units));
        refusals.forEach(refusal -> System.err.println("sensornet: " + refusal));
        System.exit(refusals.isEmpty() ? 0 : 1);
    }

    static List<String> refusals(Path root, List<String> inUse) throws IOException {
        List<String> names = new ArrayList<>(inUse);
        if (names.stream().noneMatch(name -> name.startsWith("sensornet-peer@"))) {
            names.add(new SystemService(new HostOptions(root.resolve("etc/sensornet")).peerId()).unit() + ".service");
        }
        List<String> refusals = new ArrayList<>();
        for (String name : names) {
            ServiceUnit unit = new ServiceUnit(root, name);
            // On a host that was never set up, the options name a key file that does not exist yet.
            boolean needsItsFiles = inUse.contains(name) && !unit.hasOwnPaths();
            refusal(unit, needsItsFiles).ifPresent(reason -> refusals.add("the new release refuses the options of " + name + " in "
                    + String.join(" or ", unit.optionFiles().stream().map(Path::toString).toList()) + ":\n  " + reason));
        }
        return refusals;
    }

    private static Optional<String> refusal(ServiceUnit unit, boolean needsItsFiles) {
        List<String> args = List.of();
        Map<String, String> variables = Map.of();
        try {
            Optional<List<String>> ofUnit = unit.arguments();
            if (ofUnit.isPresent()) {
                args = ofUnit.get();
                variables = unit.variables();
                check(args, variables);
            }
            return Optional.empty();
        } catch (UsageException e) {
            return Optional.of(Secrets.hide(e.getMessage(), args, variables));
        } catch (IOException e) {
            return needsItsFiles ? Optional.of(e.getMessage()) : Optional.empty();
        }
    }

    private static void check(List<String> args, Map<String, String> variables) throws UsageException, IOException {
        if (!args.isEmpty() && Subcommands.isName(args.get(0))) {
            Subcommands.check(args.get(0), args.subList(1, args.size()));
        } else {
            checkMail(ConfigReader.read(RawOptions.read(args, variables)));
        }
    }

    /** A peer would start with such a channel, but could send no alarm on it. A server that is merely down stops no upgrade. */
    private static void checkMail(PeerConfig config) throws UsageException {
        for (Destination channel : config.notifySettings().destinations()) {
            if (channel.spec().kind() != ChannelSpec.Kind.MAIL) {
                continue;
            }
            SendProblem problem = channel.sender().perform(new Errand.Prove(), null).problem();
            if (problem.reason() == SendProblem.Reason.TLS_REQUIRED) {
                throw new UsageException("the mailto:// URL for " + channel.sender().server() + " has a password, which needs TLS, but "
                        + problem.text());
            }
        }
    }
}
