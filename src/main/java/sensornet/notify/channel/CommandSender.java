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
import sensornet.internal.message.ChannelTraits;
import sensornet.internal.message.Errand;
import sensornet.notify.delivery.ChannelSpec.Kind;
import sensornet.notify.delivery.SendResult;

/**
 * {@code run:COMMAND}, which gets JSON, and {@code text:COMMAND}, which gets what people read. The message goes to its standard input
 * and never into the command line, so no name of a sensor is run. Its output is discarded, since a shell repeats the command, with its
 * secrets, in errors.
 */
final class CommandSender implements Sender {
    private static final long RUN_LIMIT_MS = 30_000;
    /** A modem needs several seconds for each part of an SMS. This is still less than the time after which another host takes over. */
    private static final long TEXT_LIMIT_MS = 50_000;
    private static final int MAX_TEXT_BYTES = 4_000;
    /** A first word that the shell takes as it stands, and that defines no function. Plain variables may precede it. */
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

    /** Also for {@code text:}: a member of release 0.5.0 skips a kind that it does not know, and would sweep its messages away. */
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

    /** Asks the shell for the program, and does not run it. Some shells find a path also if it is not executable. */
    private SendResult findProgram() {
        Matcher program = PROGRAM.matcher(command);
        return File.separatorChar != '/' || !program.lookingAt() ? SendResult.SENT : new CommandSender("p=" + program.group(1)
                + "; case $p in */*) [ -e \"$p\" ] || exit 127; [ -x \"$p\" ] || exit 126;; *) command -v \"$p\" || exit 127;; esac",
                false, limitMs).run("");
    }

    /** Without the link, which would cost another SMS. */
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
        // On a thread of its own, because a full pipe would block past the time limit.
        Threads.start("notify-stdin", () -> feed(process, input + "\n"));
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

    private static void feed(Process process, String input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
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
