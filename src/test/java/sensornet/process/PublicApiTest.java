package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

/** Pairs of the JDK's classes stand for one class before and after a change. */
class PublicApiTest {
    @Test
    void anUnchangedClassBreaksNothing() {
        assertEquals(List.of(), PublicApi.breaks(ArrayList.class, ArrayList.class));
    }

    @Test
    void aNewSupertypeBreaksNothing() {
        assertEquals(List.of(), PublicApi.breaks(AutoCloseable.class, Closeable.class));
    }

    @Test
    void whatIsGoneIsNamed() {
        List<String> breaks = PublicApi.breaks(ArrayList.class, LinkedList.class);
        assertTrue(breaks.containsAll(List.of("lacks constructor(int)", "lacks void trimToSize()",
                "lacks supertype java.util.RandomAccess")), breaks::toString);
        assertTrue(PublicApi.breaks(Integer.class, Long.class).contains("lacks static int MAX_VALUE"));
        assertEquals(List.of("sensornet.process.PublicApi: the class is gone"),
                PublicApi.breaks(List.of(PublicApi.class), ClassLoader.getPlatformClassLoader()));
    }

    @Test
    void aNewAbstractMethodBreaksThoseWhoImplementTheInterface() {
        assertTrue(PublicApi.breaks(Executor.class, ExecutorService.class).contains("a subclass must now implement void shutdown()"));
    }
}
