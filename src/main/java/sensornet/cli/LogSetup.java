package sensornet.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.SizeAndTimeBasedRollingPolicy;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import sensornet.base.host.Terminal;
import sensornet.cli.log.LogCleanUp;
import sensornet.cli.log.LogFile;
import sensornet.cli.log.LogLine;
import sensornet.cli.log.Logging;
import sensornet.group.ElectionLog;

/**
 * A peer's logging: the same lines on the console and in its log file, stack traces only in the file. Logback finds this class as a
 * service. It is code and not a logback.xml, because reading XML took a seventh of the processor time of a start. The file logback.xml is for programs
 * that are not a peer.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static volatile boolean showsElection;

    /** Call it before the first logger is made. */
    static void showElection(boolean shown) {
        showsElection = shown;
    }

    @Override
    public ExecutionStatus configure(LoggerContext logging) {
        if (Logging.file() == null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        Appender<ILoggingEvent> file = file(logging);
        Logger root = logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        logging.getLogger(ElectionLog.class).setLevel(showsElection ? Level.DEBUG : null);
        root.addAppender(console(logging));
        root.addAppender(file);
        Logger failure = logging.getLogger(PeerCommand.FAILURE);
        failure.setAdditive(false);
        failure.addAppender(file);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Appender<ILoggingEvent> console(LoggerContext logging) {
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setName("CONSOLE");
        console.setContext(logging);
        console.setEncoder(encoder(logging, false, Terminal.charset()));
        console.start();
        return console;
    }

    /** A new file begins each day and when the present one is full; the old ones are compressed. */
    private static Appender<ILoggingEvent> file(LoggerContext logging) {
        LogFile file = new LogFile();
        file.setName("FILE");
        file.setContext(logging);
        file.setFile(Logging.file().toString());
        file.setEncoder(encoder(logging, true, StandardCharsets.UTF_8));
        SizeAndTimeBasedRollingPolicy<ILoggingEvent> rolling = new SizeAndTimeBasedRollingPolicy<>();
        rolling.setContext(new LogCleanUp(logging));
        rolling.setParent(file);
        rolling.setFileNamePattern(Logging.file() + ".%d{yyyy-MM-dd,UTC}.%i.gz");
        rolling.setMaxFileSize(Logging.limits().file());
        rolling.setMaxHistory(Logging.limits().days());
        rolling.setTotalSizeCap(Logging.limits().total());
        rolling.start();
        file.setRollingPolicy(rolling);
        file.start();
        return file;
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext logging, boolean withTrace, Charset charset) {
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(logging);
        encoder.setCharset(charset);
        encoder.setLayout(new LogLine(withTrace));
        encoder.start();
        return encoder;
    }
}
