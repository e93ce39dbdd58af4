package sensornet.cli.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogLineTest {
    private static final String LINE = "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level [%thread] %replace(%msg){'[\\r\\n]+', ' '}%n";

    private final LoggerContext logging = new LoggerContext();

    @Test
    void linesAndTracesAreThoseThatLogbackWritesWithThePattern() {
        Exception failure = new IllegalStateException("outer", new IOException("cause"));
        failure.addSuppressed(new IOException("suppressed"));
        for (Level level : List.of(Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG)) {
            for (Exception thrown : Arrays.asList(failure, null)) {
                LoggingEvent event = new LoggingEvent("", logging.getLogger("test"), level, "a {} b", thrown, new Object[] {"$1\r\n\nö"});
                event.setTimeStamp(1_798_761_599_007L);
                assertEquals(byPattern(LINE + "%ex", event), new LogLine(true).doLayout(event));
                assertEquals(byPattern(LINE + "%nopex", event), new LogLine(false).doLayout(event));
            }
        }
    }

    @Test
    void theBriefLineHasTheLocalTimeAndALevelOnlyIfSomethingIsWrong() {
        for (Level level : List.of(Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG)) {
            LoggingEvent event = new LoggingEvent("", logging.getLogger("test"), level, "two\nlines", new IOException(), null);
            String shown = level == Level.ERROR || level == Level.WARN ? "%level " : "";
            assertEquals(byPattern("%d{HH:mm:ss.SSS} " + shown + "two lines%n%nopex", event), LogLine.brief(event));
        }
    }

    private String byPattern(String pattern, LoggingEvent event) {
        PatternLayout layout = new PatternLayout();
        layout.setContext(logging);
        layout.setPattern(pattern);
        layout.start();
        return layout.doLayout(event);
    }
}
