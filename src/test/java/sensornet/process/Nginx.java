package sensornet.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs a real nginx on loopback, with the configuration that the manual gives for a reverse proxy. */
final class Nginx implements AutoCloseable {
    static final String LOGIN = "lab:open-sesame";
    private static final String CONFIGURATION = """
            daemon off;
            master_process off;
            pid nginx.pid;
            events { }
            http {
                access_log off;
                client_body_temp_path body;
                proxy_temp_path proxy;
                fastcgi_temp_path fastcgi;
                scgi_temp_path scgi;
                uwsgi_temp_path uwsgi;
                server {
                    listen 127.0.0.1:%s;
                    %s
                }
            }
            """;

    private final int port = Peers.freeTcpPort();
    private final Process process;

    /** Skips the test if nginx is not installed. */
    Nginx(Path directory, String peerAddress) throws IOException {
        Commands.assumeWorks("nginx", "-v");
        Commands.assumeWorks("openssl", "version");
        Path home = Files.createDirectories(directory.resolve("nginx")).toAbsolutePath();
        String[] login = LOGIN.split(":");
        Path passwords = Files.writeString(home.resolve("passwd"), login[0] + ":" + Commands.output("openssl", "passwd", "-6", login[1]));
        String recipe = Files.readString(Path.of("docs/reference/operate.md")).split("```nginx")[1].split("```")[0]
                .replace("/etc/nginx/sensornet.passwd", passwords.toString()).replace("127.0.0.1:8080", peerAddress);
        Files.writeString(home.resolve("nginx.conf"), CONFIGURATION.formatted(port, recipe));
        process = new ProcessBuilder("nginx", "-p", home.toString(), "-c", "nginx.conf", "-e", "stderr").redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile()).start();
        Await.until("nginx listens", this::isListening);
    }

    private boolean isListening() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    String dashboard() {
        return "http://127.0.0.1:" + port + "/sensors/";
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
