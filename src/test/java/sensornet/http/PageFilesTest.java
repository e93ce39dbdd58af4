package sensornet.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sensornet.base.Counters;

class PageFilesTest {
    private HttpFront front;

    @BeforeEach
    void start() throws IOException {
        front = new HttpFront(InetAddress.getLoopbackAddress(), 0, null, null, new Counters());
        front.serve("/", PageFiles::answer);
        front.start();
    }

    @AfterEach
    void stop() {
        front.close();
    }

    @ParameterizedTest
    @CsvSource({"'gzip, deflate', gzip", "'br, GZIP ; q=0.05', gzip", "gzip;q=1.0, gzip", "gzip;q=0,", "gzip;q=0.000,", "identity,", "'',"})
    void fileIsCompressedOnlyIfTheClientAcceptsGzip(String accepted, String encoding) throws IOException {
        HttpURLConnection answer = get("/app.js", "Accept-Encoding", accepted);
        assertEquals(encoding, answer.getContentEncoding());
        assertEquals("Accept-Encoding", answer.getHeaderField("Vary"));
        assertEquals("text/javascript; charset=utf-8", answer.getContentType());
        try (InputStream body = encoding == null ? answer.getInputStream() : new GZIPInputStream(answer.getInputStream())) {
            assertArrayEquals(Files.readAllBytes(Path.of("src/main/resources/page/app.js")), body.readAllBytes());
        }
    }

    @Test
    void fileIsSentUnlessTheRequestHasItsMatchingEtag() throws IOException {
        HttpURLConnection first = get("/app.js", "If-None-Match", "\"other\"");
        assertEquals(200, first.getResponseCode());
        assertEquals("private, no-cache", first.getHeaderField("Cache-Control"));
        String tag = first.getHeaderField("ETag");
        assertEquals(304, get("/app.js", "If-None-Match", "\"other\", " + tag).getResponseCode());
        assertEquals(200, get("/common/dom.js", "If-None-Match", tag).getResponseCode());
    }

    @ParameterizedTest
    @CsvSource({"/?token=secret, 200", "/index.html, 200", "/address, 200", "/missing.js, 404", "/charts/uPlot.LICENSE, 404"})
    void cachingIsDisabledForTheIndexPageTheAddressEndpointAnd404Responses(String path, int status) throws IOException {
        HttpURLConnection answer = get(path, "Accept-Encoding", "gzip");
        assertEquals(status, answer.getResponseCode());
        assertEquals("no-store", answer.getHeaderField("Cache-Control"));
        assertNull(answer.getHeaderField("ETag"));
    }

    @ParameterizedTest
    @CsvSource({"/common/dom.js, 200", "/charts/uPlot.min.css, 200", "/../report/report.css, 404",
        "/report/report.css, 404", "/common/../app.js, 404", "/common/%2e%2e/%2e%2e/report/report.css, 404", "/common/, 404"})
    void onlyTheDashboardsOwnFilesAreServed(String path, int status) throws IOException {
        assertEquals(status, get(path, "Accept-Encoding", "gzip").getResponseCode());
    }

    private HttpURLConnection get(String path, String header, String value) throws IOException {
        URI address = URI.create("http://" + front.address() + path);
        HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty(header, value);
        return connection;
    }
}
