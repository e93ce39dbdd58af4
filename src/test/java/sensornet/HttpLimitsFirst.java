package sensornet;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import sensornet.http.HttpFront;

/**
 * The JDK's HTTP server reads its limits once per JVM. If a test with a mock server ran first, {@link HttpFront} would be tested without
 * its limits. JUnit loads this extension for every test class.
 */
public final class HttpLimitsFirst implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) throws ClassNotFoundException {
        Class.forName(HttpFront.class.getName());
    }
}
