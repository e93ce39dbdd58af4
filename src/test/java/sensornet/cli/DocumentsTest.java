package sensornet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;
import sensornet.Needs;
import sensornet.cli.common.Opt;

/** What is generated from the options: help, completion, manual. */
class DocumentsTest {
    @TempDir
    Path dir;

    private static String run(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        int code = new PeerCommand(config -> 0, print, print).execute(List.of(args), Map.of());
        assertEquals(0, code, out.toString(StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    /** The benchmark writes a dash for what it has not measured, and a run of one section replaces the table of a full one. */
    @Test
    void theReadmeHasAllFiguresOfTheBenchmark() throws Exception {
        assertEquals(List.of(), Files.readAllLines(Path.of("README.md")).stream().filter(line -> line.matches("\\|.* -[ ,].*")).toList());
    }

    @Test
    void theManualNamesEveryOptionAndEveryCommand() {
        String page = run("man");
        for (Opt opt : Opt.values()) {
            assertTrue(page.contains("\n.B " + opt.flag.replace("-", "\\-")), opt.flag);
        }
        for (CommandSpec sub : Subcommands.specs()) {
            assertTrue(page.contains("\n.SS " + sub.name() + "\n"), sub.name());
        }
        assertTrue(page.contains("\n.nf\n  pover://USER_KEY@APP_TOKEN (Pushover)\n.fi\n"), "each URL form keeps its own line");
        assertTrue(page.startsWith(".TH PEER 1"));
        assertEquals("\\&.x \\- \\e", ManCommand.escaped(".x - \\"));
    }

    @Test
    void everyCommandsHelpLeadsWithAnExample() {
        for (CommandSpec sub : Subcommands.specs()) {
            List<String> help = run(sub.name(), "--help").lines().toList();
            assertTrue(help.get(2).matches("  (java -jar|alias) .*"), sub.name() + ": " + help);
        }
    }

    @Test
    void theHelpOfThePackageSaysPeer() {
        System.setProperty("sensornet.script", "true");
        try {
            assertTrue(run("retire", "--help").contains("  peer retire laptop"));
            assertTrue(run("--help").contains("  peer --peer-id attic"));
        } finally {
            System.clearProperty("sensornet.script");
        }
        assertTrue(run("man").contains("  peer retire laptop"));
    }

    @Test
    void bashCompletesCommandsAndOptions() throws Exception {
        Path script = Files.writeString(dir.resolve("completion"), run("completion"));
        assertEquals("status", complete(script, "peer stat"));
        assertEquals("--heartbeat-interval --heartbeat-timeout", complete(script, "peer --heart"));
        assertEquals("--follow --format --from", complete(script, "peer tail --f"));
    }

    /** What bash would offer, sorted. */
    private static String complete(Path script, String line) throws Exception {
        Needs.linux("bash 4");
        String[] words = line.split(" ");
        String command = "compopt() { :; }; source " + script + "; COMP_WORDS=(" + line + "); COMP_CWORD=" + (words.length - 1) + "; COMP_LINE='" + line
                + "'; _complete_peer; printf '%s\\n' \"${COMPREPLY[@]}\" | sort | tr '\\n' ' '";
        Process bash = new ProcessBuilder("bash", "-c", command).redirectErrorStream(true).start();
        String out = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        bash.waitFor();
        return out;
    }

    @Test
    void theHelpHasEachOptionUnderAHeadingAndEverydayOnesFirst() {
        String help = PeerCommand.usage();
        assertTrue(help.indexOf("  --notify=") < help.indexOf("  --heartbeat-interval="), help);
        String last = help.substring(help.indexOf("Other:"));
        assertEquals(List.of(), Arrays.stream(Opt.values()).filter(opt -> last.contains("  " + opt.flag)).toList());
    }
}
