package sensornet.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RateLimitedLogTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("limited");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final AtomicLong now = new AtomicLong(-1);

    @BeforeEach
    void keepLines() {
        logger.setAdditive(false);
        logger.setLevel(Level.DEBUG); // whatever another test made of the root logger
        logger.detachAndStopAllAppenders();
        lines.start();
        logger.addAppender(lines);
    }

    private List<String> logged() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void oneLineAnIntervalIsLoggedAndTheNextSaysHowManyWereLeftOut() {
        RateLimitedLog log = new RateLimitedLog(logger, 1, Duration.ofSeconds(1), now::get);
        for (int i = 0; i < 5; i++) {
            log.warn("x", "line " + i);
        }
        log.warn("y", "other");
        now.addAndGet(1_000_000_000L);
        log.warn("x", "later");
        assertEquals(List.of("line 0", "other", "later (and 4 more since the last such line)"), logged());
    }

    @Test
    void repeatedErrorHasItsStackTraceOnceInTenMinutes() {
        RateLimitedLog log = new RateLimitedLog(logger, 1, Duration.ofSeconds(1), now::get);
        for (int i = 0; i < 4; i++) {
            log.warn("x", "failed on {}", new IllegalStateException());
            now.addAndGet(Duration.ofMinutes(5).toNanos());
        }
        assertEquals(List.of(true, false, true, false), lines.list.stream().map(line -> line.getThrowableProxy() != null).toList());
        assertEquals("failed on {}", logged().get(0));
    }

    @Test
    void redactedStackTraceHasThePlaceOfTheErrorButNoMessage() {
        new RateLimitedLog(logger).warnRedacted("x", "failed", new IllegalStateException("secret", new Error("secret")));
        List<String> trace = ThrowableProxyUtil.asString(lines.list.get(0).getThrowableProxy()).lines().toList();
        assertEquals(List.of(), trace.stream().filter(line -> line.contains("secret")).toList());
        assertTrue(trace.get(0).endsWith("IllegalStateException"), trace.get(0));
        assertTrue(trace.get(1).contains("RateLimitedLogTest"), trace.get(1));
    }

    @Test
    void severalLinesAnIntervalArePossibleAndTheEndSaysWhatIsLeftOut() {
        RateLimitedLog log = new RateLimitedLog(logger, 2, Duration.ofSeconds(1), now::get);
        for (int i = 0; i < 5; i++) {
            log.info("x", "line " + i);
        }
        log.infoIfHeld("x", "the end");
        log.infoIfHeld("x", "nothing was left out since");
        log.infoIfHeld("y", "nor ever here");
        assertEquals(List.of("line 0", "line 1", "the end (and 3 more since the last such line)"), logged());
    }
}
