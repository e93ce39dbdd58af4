package sensornet.cli.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.PathText;
import sensornet.cli.common.PeerDirectories;
import sensornet.cli.common.Subcommand;
import sensornet.cli.common.Table;
import sensornet.cli.common.UsageException;
import sensornet.replication.verify.Verify;
import sensornet.replication.verify.Verify.Found;
import sensornet.replication.verify.Verify.Verdict;

/** {@code verify DIR...}: compares the records in data directories, and shows their hash. */
public final class VerifyCommand implements Subcommand {
    static final int DIFFERENT = 1;
    static final int UNREADABLE = 2;

    @Override
    public CommandSpec spec() {
        CommandSpec spec = CommandSpec.create().name("verify");
        spec.addOption(OptionSpec.builder("--up-to").type(Long.class).paramLabel("SEQ")
                .description("Compare the rows up to SEQ. Default: up to the highest number that all directories have.")
                .build());
        spec.addOption(Format.option("table", "json"));
        spec.addPositional(PositionalParamSpec.builder().type(List.class).auxiliaryTypes(String.class).arity("1..*")
                .paramLabel("DIR").description("Data directories such as data/peer1, or a parent such as data for every peer in it."
                        + " The peers may be running.")
                .build());
        spec.usageMessage().header("Compares the histories in data directories, row by row.", "",
                        "  java -jar peer.jar verify data/peer1 data/peer2 data/peer3",
                        "      are they identical and complete?",
                        "  java -jar peer.jar verify --up-to 5000 data/peer1",
                        "      the hash of rows 1..5000, to compare hosts that cannot reach each other", "")
                .footer("", "The hash is SHA-256 over the CSV rows in sequence order, each with its line feed, without",
                        "header lines and without trailing commas. This command gives the same hash:",
                        "  tail -qn +2 data/peer1/*.csv | sed 's/,*$//' | sort -t, -nk1 | awk -F, '$1 <= 5000' | sha256sum",
                        "Exit codes: 0 identical and intact, 1 different, or with gaps, duplicates or damage, 2 unreadable.");
        return spec;
    }

    @Override
    public int run(ParseResult line, PrintStream out, PrintStream err) throws UsageException {
        String format = Format.of(line, "table", "json");
        List<String> texts = line.matchedPositionalValue(0, List.of());
        if (texts.isEmpty()) {
            throw new UsageException("verify needs a data directory, such as data/peer1");
        }
        long upTo = line.matchedOptionValue("--up-to", 0L);
        if (upTo < 0 || line.hasMatchedOption("--up-to") && upTo == 0) {
            throw new UsageException("--up-to " + upTo + " must be at least 1");
        }
        Verdict verdict;
        ProgressBar bar = new ProgressBar(err);
        try {
            Map<Path, Path> directories = new LinkedHashMap<>();
            for (String text : texts) {
                for (Path peer : peersIn(PathText.of(text, text))) {
                    add(peer, directories);
                }
            }
            verdict = Verify.run(List.copyOf(directories.values()), upTo, bar::show);
        } catch (IOException e) {
            bar.clear();
            err.println("peer: " + reason(e));
            return UNREADABLE;
        }
        bar.clear();
        out.print(format.equals("json") ? json(verdict) + "\n" : text(verdict, upTo == 0));
        return verdict.identical() ? OK : DIFFERENT;
    }

    /** A directory is identical with itself, which would say nothing about the one that the user meant. */
    private static void add(Path peer, Map<Path, Path> known) throws UsageException, IOException {
        Path before = known.putIfAbsent(Files.exists(peer) ? peer.toRealPath() : peer, peer);
        if (before != null) {
            throw new UsageException((before.equals(peer) ? peer + " is given twice" : before + " and " + peer + " are the same directory")
                    + ": give each directory only once");
        }
    }

    /** The data directories in {@code given}, such as {@code data}; {@code given} itself if there are none. */
    private static List<Path> peersIn(Path given) throws IOException {
        List<Path> peers = !Files.isDirectory(given) || PeerDirectories.isOfPeer(given) ? List.of() : PeerDirectories.in(given);
        return peers.isEmpty() ? List.of(given) : peers;
    }

    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "cannot read " + e.getMessage() + ": permission denied";
        }
        if (e instanceof NoSuchFileException) {
            return e.getMessage() + " disappeared while it was read: run verify again";
        }
        return e.getMessage();
    }

    /** A single directory has nothing to be compared with, so "whole" says less than it seems to. */
    private static String scope(Found only, boolean toTheEnd) {
        String logs = only.running() ? "the logbook" : "the logbook and the journal";
        return "checked: the numbering and format of the CSV rows" + (toTheEnd ? ", and the checksums of " + logs : "")
                + "\nnot checked: the values in the CSV files; to compare them, also name a second copy, such as the live directory\n";
    }

    private static String text(Verdict v, boolean toTheEnd) {
        Table table = new Table("directory", ">sensors", ">compared", ">last", "peer", "record");
        boolean oneHash = v.first() == null;
        for (Found f : v.found()) {
            table.row(f.path(), f.sensors(), f.rows(), f.last(), f.running() ? "running" : "stopped",
                    f.problemCount() == 0 ? "whole" : f.problemCount() + (f.problemCount() == 1 ? " problem" : " problems"));
        }
        StringBuilder text = new StringBuilder(table.toString());
        for (Found f : v.found()) {
            f.problems().forEach(p -> text.append(f.path()).append(": ").append(p).append('\n'));
            if (f.problemCount() > f.problems().size()) {
                text.append(f.path()).append(": and ").append(f.problemCount() - f.problems().size()).append(" more\n");
            }
            if (f.first() > 1) {
                text.append(f.path()).append(": the history starts at sequence ").append(f.first()).append('\n');
            }
            if (f.remark() != null) {
                text.append(f.path()).append(": ").append(f.remark()).append('\n');
            }
            PeerDirectories.misplaced(f.path()).forEach(line -> text.append(line).append('\n'));
            if (!oneHash) {
                text.append("sha256 of ").append(v.from()).append("..").append(v.upTo()).append(": ").append(f.sha256()).append("  ")
                        .append(f.path()).append('\n');
            }
        }
        if (v.found().size() == 1) {
            text.append(scope(v.found().get(0), toTheEnd));
        }
        if (v.first() != null) {
            text.append(Format.bad("different from sequence " + v.first().sequence() + " on")).append(", ")
                    .append(v.differing()).append(v.differing() == 1 ? " number differs:\n" : " numbers differ:\n")
                    .append("  ").append(row(v.first().rowA())).append("  in ").append(v.first().a())
                    .append("\n  ").append(row(v.first().rowB())).append("  in ").append(v.first().b()).append('\n');
        } else if (!v.hasCommon()) {
            text.append(Format.bad("they have no sequence number in common")).append(", so nothing was compared\n");
        } else {
            text.append("sha256 of ").append(v.from()).append("..").append(v.upTo()).append(": ").append(v.found().get(0).sha256()).append('\n');
            String what = v.found().size() == 1 ? "whole" : "identical";
            text.append(v.identical() ? Format.good(what + " up to sequence " + v.upTo())
                    : Format.bad("identical but not whole up to sequence " + v.upTo())).append('\n');
        }
        return text.toString();
    }

    private static String row(String row) {
        return row == null ? "(no row)" : row;
    }

    private static String json(Verdict v) {
        JsonWriter json = new JsonWriter().beginObject().member("identical", v.identical()).member("from", v.from())
                .member("up_to", v.upTo())
                .member("differing", v.differing()).name("first_difference");
        if (v.first() == null) {
            json.value((String) null);
        } else {
            json.beginObject().member("sequence", v.first().sequence()).member("a", v.first().a().toString())
                    .member("row_a", v.first().rowA()).member("b", v.first().b().toString())
                    .member("row_b", v.first().rowB()).endObject();
        }
        json.name("directories").beginArray();
        for (Found f : v.found()) {
            json.beginObject().member("path", f.path().toString()).member("running", f.running())
                    .member("sensors", f.sensors()).member("rows", f.rows()).member("first", f.first()).member("last", f.last())
                    .member("sha256", f.sha256()).member("problem_count", f.problemCount()).name("problems").beginArray();
            f.problems().forEach(json::value);
            json.endArray().member("remark", f.remark()).endObject();
        }
        return json.endArray().endObject().toString();
    }
}
