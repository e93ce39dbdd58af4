package sensornet.monitor.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sensornet.FreePorts;
import sensornet.base.Threads;
import sensornet.base.json.JsonReader;

/** A real ntfy on loopback without an upstream, and the phone that reads it. */
public final class NtfyServer implements AutoCloseable {
    private final int port = FreePorts.next();
    private final Process process;
    private final Path config;

    /** @param settings further lines of its configuration */
    public NtfyServer(Path directory, String settings) throws IOException {
        assumeTrue(Arrays.stream(System.getenv("PATH").split(File.pathSeparator)).anyMatch(d -> Files.isExecutable(Path.of(d, "ntfy"))),
                "ntfy is not installed");
        // With its cache in memory, ntfy answers 500 to a poll that meets a message.
        String cache = "cache-file: " + directory.resolve("ntfy-" + port + ".db") + "\n";
        config = Files.writeString(directory.resolve("ntfy.yml"), "listen-http: \"" + address() + "\"\n" + cache + settings);
        ProcessBuilder builder = new ProcessBuilder("ntfy", "serve", "--config", config.toString()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("ntfy.out").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("NTFY_"));
        process = builder.start();
        for (int i = 0; i < 1_500 && process.isAlive(); i++) {
            try {
                new Socket("127.0.0.1", port).close();
                return;
            } catch (IOException e) {
                Threads.sleep(20);
            }
        }
        close();
        throw new IOException("ntfy does not listen: " + Files.readString(directory.resolve("ntfy.out")));
    }

    /** Runs a command such as {@code ntfy access} on the files of this server. A new user gets the password {@code pw}. */
    public void administer(String command, String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("ntfy", command, "--config", config.toString()),
                Stream.of(words)).toList());
        builder.environment().keySet().removeIf(name -> name.startsWith("NTFY_"));
        builder.environment().put("NTFY_PASSWORD", "pw");
        assertEquals(0, builder.start().onExit().join().exitValue());
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /** The messages of the topic {@code lab} with that title, also those that are scheduled. */
    public List<Map<?, ?>> titled(String title) {
        return poll("scheduled=1").stream().filter(message -> title.equals(message.get("title"))).toList();
    }

    public List<Map<?, ?>> poll(String query) {
        return poll("lab", query);
    }

    public List<Map<?, ?>> poll(String topic, String query) {
        try (InputStream in = URI.create("http://" + address() + "/" + topic + "/json?poll=1&" + query).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8).lines().<Map<?, ?>>map(line -> (Map<?, ?>) JsonReader.read(line, Double::valueOf))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void tap(Map<?, ?> message, String label) throws IOException {
        Map<?, ?> button = ((List<?>) message.get("actions")).stream().<Map<?, ?>>map(action -> (Map<?, ?>) action)
                .filter(action -> label.equals(action.get("label"))).findFirst().orElseThrow();
        assertEquals("http://" + address() + "/" + message.get("topic") + "-reply", button.get("url"));
        reply((String) message.get("topic"), (String) button.get("body"));
    }

    public void reply(String body) throws IOException {
        reply("lab", body);
    }

    public void reply(String topic, String body) throws IOException {
        URLConnection connection = URI.create("http://" + address() + "/" + topic + "-reply").toURL().openConnection();
        connection.setDoOutput(true);
        connection.getOutputStream().write(body.getBytes(UTF_8));
        connection.getInputStream().close();
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
