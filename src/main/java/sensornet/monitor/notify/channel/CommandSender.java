package sensornet.monitor.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.Threads;
import sensornet.base.host.Programs;
import sensornet.base.host.Sandbox;
import sensornet.monitor.alarm.notice.Notice;
import sensornet.monitor.notify.delivery.ChannelSpec.Kind;
import sensornet.monitor.notify.delivery.SendResult;
import sensornet.monitor.notify.message.ChannelTraits;
import sensornet.monitor.notify.message.Errand;

/**
 * Notifies by running a shell command: {@code run:COMMAND} gets JSON, and {@code text:COMMAND} gets plain text. The message goes to
 * standard input and never into the command line, so a sensor's name cannot inject commands. The output is discarded, because a shell's
 * error messages repeat the command, including its secrets.
 */
final class CommandSender implements Sender {
    private static final long RUN_LIMIT_MS = 30_000;
    /** The timeout for {@code text:}. A modem needs seconds for each SMS part, but must finish before another host takes over. */
    private static final long TEXT_LIMIT_MS = 50_000;
    private static final int MAX_TEXT_BYTES = 4_000;
    /** Matches the program name after any simple variable assignments, unless it needs shell expansion or defines a function. */
    private static final Pattern PROGRAM = Pattern.compile("\\s*(?:(?!PATH=)\\w+=[\\w./-]*\\s+){0,9}"
            + "([\\p{L}\\w./][\\p{L}\\w./+-]*|'[^']+'|\"[^\"$`\\\\]+\")(?=[\\s;]|$)(?!\\s*\\()");

    private final String command;
    private final boolean isText;
    private final long limitMs;

    CommandSender(String command, boolean isText) {
        this(command, isText, isText ? TEXT_LIMIT_MS : RUN_LIMIT_MS);
    }

    CommandSender(String command, boolean isText, long limitMs) {
        ChannelUrl.require(!command.isBlank() && command.indexOf('\0') < 0, "has no command: write run:COMMAND, or text:COMMAND");
        this.command = command;
        this.isText = isText;
        this.limitMs = limitMs;
    }

    /** Returns RUN even for {@code text:}, because other hosts know it by that kind, and skip a kind that is new to them. */
    @Override
    public Kind kind() {
        return Kind.RUN;
    }

    @Override
    public String destination() {
        return isText ? "text:" + command : command;
    }

    @Override
    public ChannelTraits traits() {
        return isText ? new ChannelTraits("text", ChannelUrl.fingerprint(destination()), false, 0) : Sender.super.traits();
    }

    @Override
    public SendResult send(List<Notice> notices, String link) {
        return isText ? run(new ReadableMessage(notices)) : run(NoticeJson.of(notices.get(0), link));
    }

    @Override
    public SendResult tell(List<Notice> notices, Errand.Context context) {
        return run(new ReadableMessage(notices, notice -> context.label(notice.sensor(), notice.host()), context::ringing));
    }

    @Override
    public SendResult perform(Errand errand, Errand.Context context) {
        if (errand instanceof Errand.Prove) {
            return findProgram();
        } else if (isText && errand instanceof Errand.Tell tell) {
            return run(new ReadableMessage(tell.memo(), context::ringing));
        }
        return errand instanceof Errand.Tell tell && tell.memo().isSummary() ? run(NoticeJson.of(tell.memo())) : SendResult.SENT;
    }

    /** Checks that the program exists, without running it. A path is tested with -x, as some shells also find non-executable files. */
    private SendResult findProgram() {
        Matcher program = PROGRAM.matcher(command);
        return File.separatorChar != '/' || !program.lookingAt() ? SendResult.SENT : new CommandSender("p=" + program.group(1)
                + "; case $p in */*) [ -e \"$p\" ] || exit 127; [ -x \"$p\" ] || exit 126;; *) command -v \"$p\" || exit 127;; esac",
                false, limitMs).run("");
    }

    /** Runs the command with the message as plain text. The dashboard link is omitted, because it would cost another SMS. */
    private SendResult run(ReadableMessage message) {
        return run(message.title() + "\n" + message.text(MAX_TEXT_BYTES));
    }

    private SendResult run(String input) {
        List<String> shell = File.separatorChar == '/' ? List.of("/bin/sh", "-c", command) : List.of("cmd", "/c", command);
        ProcessBuilder builder = Programs.builder(shell)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            return SendResult.failed("the shell cannot be started");
        }
        // Write on a separate thread, because a full pipe would block past the timeout.
        Threads.start("notify-stdin", () -> feed(process, input + "\n"));
        try {
            if (process.waitFor(limitMs, TimeUnit.MILLISECONDS)) {
                return resultOf(process.exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<ProcessHandle> children = process.descendants().toList();
        process.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        return SendResult.failed("the command did not end in time, and was killed");
    }

    private static void feed(Process process, String input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        } catch (IOException e) {
            // A command may exit without reading its input, for example if it only sounds a bell. Only the exit code counts.
        }
    }

    private static SendResult resultOf(int exitCode) {
        return switch (exitCode) {
            case 0 -> SendResult.SENT;
            case 126 -> SendResult.refused("the command is not executable (exit code 126)" + Sandbox.hint());
            case 127 -> SendResult.refused("the command was not found (exit code 127)" + Sandbox.hint());
            default -> SendResult.failed("the command ended with exit code " + exitCode + Sandbox.hint());
        };
    }
}
