package sensornet.process.integrations;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/** Handles URLs that begin with {@code flaky:}. If a certain file exists, a commit succeeds, deletes the file, and then throws. */
public final class FlakyDriver extends org.h2.Driver {
    static final String PREFIX = "flaky:";
    static final String TRIGGER = "lose-the-next-commit";

    static {
        try {
            DriverManager.registerDriver(new FlakyDriver());
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public Connection connect(String url, Properties info) throws SQLException {
        if (!url.startsWith(PREFIX)) {
            return null;
        }
        Connection real = super.connect(url.substring(PREFIX.length()), info);
        return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class}, (self, method, args) -> {
            try {
                Object result = method.invoke(real, args);
                if (method.getName().equals("commit") && Files.deleteIfExists(Path.of(TRIGGER))) {
                    throw new SQLException("the connection broke after the commit");
                }
                return result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
