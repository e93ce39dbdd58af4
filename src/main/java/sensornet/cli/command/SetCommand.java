package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.PeerOptions;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.UsageException;
import sensornet.domain.choice.GroupSetting;

/** The {@code set} command, which changes a {@link GroupSetting}, such as the unit or the title. */
public final class SetCommand implements Subcommand {
    @Override
    public CommandSpec spec() {
        String keys = GroupSetting.listed(GroupSetting::key, " or ");
        String values = GroupSetting.listed(setting -> setting.help().values(), "; or ");
        String defaults = GroupSetting.listed(setting -> setting.help().undone(), ", or to ");
        CommandSpec spec = DashArguments.allowedIn(CommandSpec.create().name("set"));
        spec.addPositional(AlarmCommand.parameter(0, "SETTING", keys + "."));
        spec.addPositional(NameCommand.optional("VALUE", values + "."));
        spec.addOption(OptionSpec.builder("--undo").description("Reset to " + defaults + ".").build());
        PeerOptions.addTo(spec);
        spec.usageMessage().header(header().toArray(String[]::new));
        return spec;
    }

    private static List<String> header() {
        List<String> lines = new ArrayList<>();
        lines.add("Sets " + GroupSetting.listed(setting -> setting.help().subject(), " or ") + " for the whole group.");
        lines.add("");
        for (GroupSetting setting : GroupSetting.values()) {
            lines.add("  java -jar peer.jar set " + setting.key() + " " + setting.help().example());
            if (!setting.help().remark().isEmpty()) {
                lines.add("      " + setting.help().remark());
            }
        }
        lines.add("");
        return lines;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException, IOException {
        return AlarmCommand.change(line, "/set", new JsonWriter().beginObject().member("setting", NameCommand.text(line, 0))
                .member("value", NameCommand.text(line, 1)).member("undo", line.hasMatchedOption("--undo")), out);
    }
}
