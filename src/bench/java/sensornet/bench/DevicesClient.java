package sensornet.bench;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** One device's connection to {@code listen:}. The JDK's client would take more of the processor than the peer that is measured. */
final class DevicesClient implements AutoCloseable {
    private static final String LENGTH = "Content-Length: ";

    private final Socket socket;
    private final OutputStream out;
    private final BufferedReader in;

    DevicesClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(10_000);
        out = new BufferedOutputStream(socket.getOutputStream());
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    }

    /** Returns when the answer has come, and throws unless it is a success. */
    void post(String target, byte[] body) throws IOException {
        out.write(("POST " + target + " HTTP/1.1\r\n" + LENGTH + body.length + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        out.write(body);
        out.flush();
        String status = in.readLine();
        int length = 0;
        for (String header = in.readLine(); header != null && !header.isEmpty(); header = in.readLine()) {
            length = header.startsWith(LENGTH) ? Integer.parseInt(header.substring(LENGTH.length())) : length;
        }
        String answer = length == 0 ? "" : in.readLine();
        if (status == null || !status.startsWith("HTTP/1.1 20")) {
            throw new IOException(status + ": " + answer);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
