package sensornet.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.alarm.Notice;
import sensornet.base.Threads;
import sensornet.base.host.Programs;
import sensornet.base.host.Sandbox;
import sensornet.internal.message.Errand;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.SendResult;

/**
 * {@code run:COMMAND}. The message goes to its standard input and never into the command line, so no name of a sensor is run.
 * Its output is discarded, since a shell repeats the command, with its secrets, in errors.
 */
final class CommandSender implements Sender {
    private static final long LIMIT_MS = 30_000;
    /** A first word that the shell takes as it stands, and that defines no function. */
    private static final Pattern PROGRAM = Pattern.compile(
            "\\s*([\\p{L}\\w./][\\p{L}\\w./+-]*|'[^']+'|\"[^\"$`\\\\]+\")(?=[\\s;]|$)(?!\\s*\\()");

    private final String command;
    private final long limitMs;

    CommandSender(String command) {
        this(command, LIMIT_MS);
    }

    CommandSender(String command, long limitMs) {
        ChannelUrl.require(!command.isBlank() && command.indexOf('\0') < 0, "names no command: write run:COMMAND");
        this.command = command;
        this.limitMs = limitMs;
    }

    @Override
    public Kind kind() {
        return Kind.RUN;
    }

    @Override
    public String destination() {
        return command;
    }

    @Override
    public SendResult send(List<Notice> notices, String link) {
        return run(NoticeJson.of(notices.get(0), link));
    }

    @Override
    public SendResult perform(Errand errand, Errand.Context context) {
        if (errand instanceof Errand.Prove) {
            return findProgram();
        }
        return errand instanceof Errand.Tell tell && tell.memo().isSummary() ? run(NoticeJson.of(tell.memo())) : SendResult.SENT;
    }

    /** Asks the shell for the program, and does not run it. Some shells find a path also if it is not executable. */
    private SendResult findProgram() {
        Matcher program = PROGRAM.matcher(command);
        return File.separatorChar != '/' || !program.lookingAt() ? SendResult.SENT : new CommandSender("p=" + program.group(1)
                + "; case $p in */*) [ -e \"$p\" ] || exit 127; [ -x \"$p\" ] || exit 126;; *) command -v \"$p\" || exit 127;; esac",
                limitMs).run("");
    }

    private SendResult run(String json) {
        List<String> shell = File.separatorChar == '/' ? List.of("/bin/sh", "-c", command) : List.of("cmd", "/c", command);
        ProcessBuilder builder = Programs.builder(shell)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return SendResult.failed("the shell cannot be started");
        }
        // On a thread of its own, because a full pipe would block past the time limit.
        Threads.start("notify-stdin", () -> feed(process, json + "\n"));
        try {
            if (process.waitFor(limitMs, TimeUnit.MILLISECONDS)) {
                return judge(process.exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<ProcessHandle> children = process.descendants().toList();
        process.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        return SendResult.failed("the command did not end in time, and was killed");
    }

    private static void feed(Process process, String json) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(json.getBytes(UTF_8));
        } catch (IOException e) {
            // A command that only rings a bell does not read; its exit code decides.
        }
    }

    private static SendResult judge(int exitCode) {
        return switch (exitCode) {
            case 0 -> SendResult.SENT;
            case 126 -> SendResult.refused("the command is not executable (exit code 126)" + Sandbox.hint());
            case 127 -> SendResult.refused("the command was not found (exit code 127)" + Sandbox.hint());
            default -> SendResult.failed("the command ended with exit code " + exitCode + Sandbox.hint());
        };
    }
}
