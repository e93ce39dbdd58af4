package sensornet.cli;

import java.util.List;
import sensornet.cli.command.AlarmCommand;
import sensornet.cli.command.CalibrateCommand;
import sensornet.cli.command.DrillCommand;
import sensornet.cli.command.ExportCommand;
import sensornet.cli.command.HideCommand;
import sensornet.cli.command.ImportCommand;
import sensornet.cli.command.InstructCommand;
import sensornet.cli.command.KeyCommand;
import sensornet.cli.command.LinkCommand;
import sensornet.cli.command.LogbookCommand;
import sensornet.cli.command.NameCommand;
import sensornet.cli.command.NoteCommand;
import sensornet.cli.command.PersonCommand;
import sensornet.cli.command.PlaceCommand;
import sensornet.cli.command.ReportCommand;
import sensornet.cli.command.RetireCommand;
import sensornet.cli.command.SensorsCommand;
import sensornet.cli.command.SetCommand;
import sensornet.cli.command.StatusCommand;
import sensornet.cli.command.SummaryCommand;
import sensornet.cli.command.TailCommand;
import sensornet.cli.command.VerifyCommand;
import sensornet.cli.common.Subcommand;

/** Every command of {@code peer.jar}, in the order of the manual page. {@code cli/CommandSection} gives each its heading in the help. */
public final class CommandList {
    private CommandList() {
    }

    /** Returns all commands. The caller creates {@code setup} and {@code doctor}, since they need to parse a peer's options. */
    public static List<Subcommand> of(Subcommand setup, Subcommand doctor) {
        return List.of(
                setup,
                doctor,
                new StatusCommand(),
                new TailCommand(),
                new ExportCommand(),
                new ReportCommand(),
                new ImportCommand(),
                new AlarmCommand(),
                new PersonCommand(),
                new DrillCommand(),
                new SummaryCommand(),
                new NameCommand(),
                new PlaceCommand(),
                new InstructCommand(),
                new SetCommand(),
                new CalibrateCommand(),
                new NoteCommand(),
                new HideCommand(),
                new RetireCommand(),
                new LogbookCommand(),
                new VerifyCommand(),
                new SensorsCommand(),
                new KeyCommand(),
                new LinkCommand(),
                new CompletionCommand(),
                new ManCommand());
    }
}
