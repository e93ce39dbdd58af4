package sensornet.base;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** What the build has noted of this program. Each text is "unknown" if the build has not. */
@Internal
public final class ThisRelease {
    private ThisRelease() {
    }

    /** Such as "0.7.0". */
    public static String version() {
        return property("version");
    }

    public static String commit() {
        return property("commit");
    }

    /** Returns the time of the commit in ISO-8601. A build without git has the pom's {@code outputTimestamp} instead. */
    public static String time() {
        return property("time");
    }

    private static String property(String name) {
        Properties properties = new Properties();
        try (InputStream in = ThisRelease.class.getResourceAsStream("/version.properties")) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            // A file that cannot be read says as little as none.
        }
        return properties.getProperty(name, "unknown");
    }
}
