package sensornet.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import sensornet.Needs;

class PathTextTest {

    /** Java would make a directory /home/j??rg and write the record there. */
    @Test
    void aRelativePathIsRefusedWhereTheLocaleHidesTheNameOfTheCurrentDirectory() throws UsageException {
        Needs.unix("its paths and locales");
        String here = "/home/j\uFFFD\uFFFDrg";
        assertEquals("--data-dir data is relative to the current directory, whose name has characters that the current locale does not"
                + " support: set"
                + " LC_ALL=C.UTF-8", assertThrows(UsageException.class, () -> PathText.of("--data-dir data", "data", here)).getMessage());
        assertEquals(Path.of("/srv/data"), PathText.of("--data-dir /srv/data", "/srv/data", here));
        assertEquals(Path.of("data"), PathText.of("--data-dir data", "data", "/home/jörg"));
    }
}
