package sensornet.cli.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/**
 * An event as one line, whatever a foreign text in it holds: time, level, thread and message. Logback's patterns could say the same, but
 * they link some 70 lambdas at every start. Any thread.
 */
public final class LogLine extends LayoutBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern LINE_ENDS = Pattern.compile("[\r\n]+");

    private final boolean withTrace;

    /** @param withTrace whether the stack trace of an exception follows the line */
    public LogLine(boolean withTrace) {
        this.withTrace = withTrace;
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String level = event.getLevel().toString();
        String message = LINE_ENDS.matcher(String.valueOf(event.getFormattedMessage())).replaceAll(" ");
        return TIME.format(event.getInstant()) + " " + level + (level.length() < 5 ? "  [" : " [") + event.getThreadName() + "] " + message
                + System.lineSeparator() + (withTrace ? ThrowableProxyUtil.asString(event.getThrowableProxy()) : "");
    }
}
