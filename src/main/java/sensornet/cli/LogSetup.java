package sensornet.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.charset.StandardCharsets;
import sensornet.StopSignal;
import sensornet.base.host.Terminal;
import sensornet.cli.log.LogCleanUp;
import sensornet.cli.log.LogFile;
import sensornet.cli.log.LogLine;
import sensornet.cli.log.Logging;
import sensornet.cli.log.TerminalAppender;
import sensornet.monitor.status.ReadingLines;
import sensornet.replication.group.ElectionLog;

/**
 * The program's logging. A peer has the same lines on the console and in its log file, and stack traces only in the file. Logback finds
 * this class as a service, also in another program that has our jar on its class path; there it does nothing. It is code and not a
 * logback.xml, which would replace that program's own, and whose reading took a seventh of the processor time of a start.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static volatile boolean ownsProcess;

    /** Only for {@code main}, before the first logger is made. */
    public static void ownProcess() {
        ownsProcess = true;
    }

    @Override
    public ExecutionStatus configure(LoggerContext logging) {
        Logging.PeerLog log = Logging.prepared();
        if (log != null) {
            configurePeer(logging, log);
        } else if (ownsProcess && !Logging.isReplaced()) {
            configureCommand(logging);
        } else {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static void configurePeer(LoggerContext logging, Logging.PeerLog log) {
        Appender<ILoggingEvent> file = file(logging, log);
        Appender<ILoggingEvent> console = terminal(logging);
        Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        logging.getLogger(ElectionLog.LOGGER).setLevel(log.showsElection() ? Level.DEBUG : null);
        root.addAppender(console);
        root.addAppender(file);
        Logger failure = logging.getLogger(PeerCommand.FAILURE);
        failure.setAdditive(false);
        failure.addAppender(file);
        Logger readings = logging.getLogger(ReadingLines.LOGGER);
        readings.setAdditive(false);
        readings.addAppender(console);
        logging.getLogger(ReadingLines.ON_REQUEST).setLevel(Level.TRACE);
    }

    /** A command writes its own messages to stderr as they are. Here is only what a library calls an error. */
    private static void configureCommand(LoggerContext logging) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(logging);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setPattern("peer: %replace(%msg){'[\\r\\n]+', ' '}%n%nopex");
        encoder.start();
        ConsoleAppender<ILoggingEvent> errors = new ConsoleAppender<>();
        errors.setContext(logging);
        errors.setTarget("System.err");
        errors.setEncoder(encoder);
        errors.start();
        Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.ERROR);
        root.addAppender(errors);
        // Kafka's client calls an error what the bridge handles, such as another bridge that takes over.
        logging.getLogger("org.apache.kafka").setLevel(Level.OFF);
    }

    /** A blocked write would keep the lock of {@code System.out}, so that is used only in another program, which may redirect it. */
    private static Appender<ILoggingEvent> terminal(LoggerContext logging) {
        TerminalAppender terminal = new TerminalAppender(ownsProcess ? new FileOutputStream(FileDescriptor.out) : System.out,
                Terminal.charset(), Terminal.showsOutput() ? LogLine::brief : new LogLine(false)::doLayout);
        terminal.setContext(logging);
        terminal.start();
        StopSignal.flushAtExit(terminal::drain);
        return terminal;
    }

    /** A new file begins each day and when the present one is full; the old ones are compressed. */
    private static Appender<ILoggingEvent> file(LoggerContext logging, Logging.PeerLog log) {
        LogFile file = new LogFile();
        file.setName(LogFile.NAME);
        file.setContext(logging);
        file.setFile(log.file().toString());
        file.setEncoder(encoder(logging));
        SizeAndTimeBasedRollingPolicy<ILoggingEvent> rolling = new SizeAndTimeBasedRollingPolicy<>();
        rolling.setContext(new LogCleanUp(logging));
        rolling.setParent(file);
        rolling.setFileNamePattern(log.file() + ".%d{yyyy-MM-dd,UTC}.%i.gz");
        rolling.setMaxFileSize(log.limits().file());
        rolling.setMaxHistory(log.limits().days());
        rolling.setTotalSizeCap(log.limits().total());
        rolling.start();
        file.setRollingPolicy(rolling);
        file.start();
        return file;
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext logging) {
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(logging);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(new LogLine(true));
        encoder.start();
        return encoder;
    }
}
