import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import sensornet.embed.EmbeddedPeer;
import sensornet.feed.CommittedReading;

/**
 * Stores each of a group's readings exactly once in a SQL database. The first argument is a JDBC URL, and any others are options of the
 * peer. Put your database's driver on the class path, start some peers with scripts/start-peers.sh, and then run:
 *
 * <pre>java -cp target/peer.jar:docs/examples:h2.jar docs/examples/JdbcConsumer.java jdbc:h2:./readings --peer-id database</pre>
 */
class JdbcConsumer {
    private final String url;

    JdbcConsumer(String url) {
        this.url = url;
    }

    public static void main(String[] args) throws Exception {
        JdbcConsumer database = new JdbcConsumer(args[0]);
        database.createTables();
        List<String> options = new ArrayList<>(List.of(args).subList(1, args.length));
        options.add("--keep-data"); // Otherwise each startup copies the whole history from another member.
        try (EmbeddedPeer peer = EmbeddedPeer.start(options.toArray(String[]::new))) {
            Runtime.getRuntime().addShutdownHook(new Thread(peer::close));
            peer.consume(database.checkpoint(), database::save);
            peer.stopped().join();
        }
    }

    private void createTables() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url); Statement sql = connection.createStatement()) {
            sql.execute("""
                    CREATE TABLE IF NOT EXISTS readings (origin VARCHAR(100), counter BIGINT, sensor VARCHAR(100),
                        measured_at VARCHAR(40), temperature_c DOUBLE PRECISION, PRIMARY KEY (origin, counter))""");
            sql.execute("CREATE TABLE IF NOT EXISTS progress (checkpoint TEXT)"); // A checkpoint grows, so do not limit its length.
        }
    }

    /** Returns null before the first batch. */
    private String checkpoint() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url); Statement sql = connection.createStatement();
                ResultSet saved = sql.executeQuery("SELECT checkpoint FROM progress")) {
            return saved.next() ? saved.getString(1) : null;
        }
    }

    /** Each call opens its own connection, so that the repeated call succeeds once the database is back. */
    private void save(List<CommittedReading> readings, String checkpoint) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.setAutoCommit(false);
            try {
                insertReadings(connection, readings);
                replaceCheckpoint(connection, checkpoint);
                connection.commit();
            } catch (SQLException e) {
                connection.rollback(); // Some drivers commit when they are closed.
                throw e;
            }
        }
    }

    /** A commit can succeed and still throw. The repeated call then finds its rows, and must not fail on their keys. */
    private static void insertReadings(Connection connection, List<CommittedReading> readings) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("""
                INSERT INTO readings SELECT ?, ?, ?, ?, CAST(? AS DOUBLE PRECISION)
                WHERE NOT EXISTS (SELECT 1 FROM readings WHERE origin = ? AND counter = ?)""")) {
            for (CommittedReading reading : readings) {
                double temperature = reading.number("temperature_c");
                insert.setString(1, reading.origin());
                insert.setLong(2, reading.counter());
                insert.setString(3, reading.sensor());
                insert.setString(4, reading.timestamp());
                insert.setObject(5, Double.isNaN(temperature) ? null : temperature);
                insert.setString(6, reading.origin());
                insert.setLong(7, reading.counter());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private static void replaceCheckpoint(Connection connection, String checkpoint) throws SQLException {
        try (Statement delete = connection.createStatement();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO progress VALUES (?)")) {
            delete.execute("DELETE FROM progress");
            insert.setString(1, checkpoint);
            insert.execute();
        }
    }
}
