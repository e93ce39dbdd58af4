package sensornet.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sensornet.cli.common.Opt;
import sensornet.cli.common.RawOptions;
import sensornet.cli.common.Secrets;
import sensornet.cli.common.UsageException;
import sensornet.cli.setup.HostChannels;
import sensornet.cli.setup.HostFindings;
import sensornet.cli.setup.HostOptions;
import sensornet.cli.setup.ServiceUnit;
import sensornet.cli.setup.SystemService;
import sensornet.cli.setup.UsableOptions;
import sensornet.monitor.notify.channel.Sender;
import sensornet.monitor.notify.delivery.ChannelSpec;
import sensornet.monitor.notify.delivery.SendProblem;
import sensornet.monitor.notify.message.Errand;

/**
 * Finds the options of this host's services that this release would refuse. The Debian package runs it before it restarts anything, with
 * the names of the enabled and running units, and stops the upgrade if it fails.
 */
public final class UpgradeCheck {
    private final ServiceUnit unit;
    private final boolean needsItsFiles;
    private final Set<String> reasons = new LinkedHashSet<>();
    private List<String> args = List.of();
    private Map<String, String> variables = Map.of();

    private UpgradeCheck(ServiceUnit unit, boolean needsItsFiles) {
        this.unit = unit;
        this.needsItsFiles = needsItsFiles;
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
            Set<String> reasons = new UpgradeCheck(unit, needsItsFiles).reasons();
            if (!reasons.isEmpty()) {
                String files = String.join(" or ", unit.optionFiles().stream().map(Path::toString).toList());
                refusals.add("the new release refuses the options of " + name + " in " + files + ":\n  " + String.join("\n  ", reasons));
            }
        }
        return refusals;
    }

    /** Returns all reasons at once, because the previous release may no longer start once the owner has changed an option. */
    private Set<String> reasons() {
        try {
            Optional<List<String>> ofUnit = unit.arguments();
            if (ofUnit.isPresent()) {
                args = ofUnit.get();
                variables = unit.variables();
                check();
            }
        } catch (UsageException | IOException e) {
            refuse(e);
        }
        return reasons;
    }

    private void refuse(Exception reason) {
        if (needsItsFiles || reason instanceof UsageException) {
            reasons.add(Secrets.hide(reason.getMessage(), args, variables));
        }
    }

    private void check() throws UsageException, IOException {
        if (!args.isEmpty() && Subcommands.isName(args.get(0))) {
            Subcommands.check(args.get(0), args.subList(1, args.size()));
            return;
        }
        RawOptions raw = RawOptions.read(args, variables);
        for (RawOptions.Value channel : raw.values(Opt.NOTIFY)) {
            HostChannels.destinations(channel.text()).stream().map(each -> problem(each.sender())).filter(problem -> !problem.isEmpty())
                    .forEach(problem -> reasons.add(channel.shown() + ": " + problem));
        }
        if (!reasons.isEmpty()) {
            raw.forget(Opt.NOTIFY);
        }
        UsableOptions.read(raw, "peer", (opt, e) -> refuse(e));
        if (needsItsFiles && unit.runsAsPackaged()) {
            reasons.addAll(HostFindings.secretsClosedToService(raw)); // This check runs as root, and so could read them.
        }
    }

    /** A peer would start with a mail server that lacks TLS, but could send no alarm there. One that is merely down stops no upgrade. */
    private static String problem(Sender sender) {
        if (sender.kind() != ChannelSpec.Kind.MAIL) {
            return sender.refusal();
        }
        SendProblem problem = sender.perform(new Errand.Prove(), null).problem();
        return problem.reason() == SendProblem.Reason.TLS_REQUIRED ? "a password needs TLS, but " + problem.text() : "";
    }
}
