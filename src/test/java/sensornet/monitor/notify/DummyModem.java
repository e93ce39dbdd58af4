package sensornet.monitor.notify;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** A real gammu with its dummy modem, which sends nothing. What it would have sent is read from gammu's debug log. */
public final class DummyModem {
    private static final Pattern PART = Pattern.compile("(?s)7 bit SMS, length [^\n]*\n(.*?)\nSent SMS on device");

    private final Path script;
    private final Path log;

    public DummyModem(Path directory) throws IOException {
        assumeTrue(Arrays.stream(System.getenv("PATH").split(File.pathSeparator)).anyMatch(d -> Files.isExecutable(Path.of(d, "gammu"))),
                "gammu is not installed");
        log = Files.createFile(directory.resolve("gammu.log"));
        Path config = Files.writeString(directory.resolve("gammurc"), "[gammu]\nmodel = dummy\nconnection = none\ndevice = "
                + Files.createDirectory(directory.resolve("modem")) + "\n");
        script = Files.writeString(directory.resolve("send-sms"), documented("(?s)send-sms[^\n]*<<'END'\n(.*?\n)END\n")
                .replace("/etc/gammurc", config.toString()).replace(" sendsms ", " -d textall -f " + log + " sendsms "));
    }

    private static String documented(String pattern) throws IOException {
        String page = Files.readString(Path.of("docs", "reference/notifications.md"));
        return Pattern.compile(pattern).matcher(page).results().findFirst().orElseThrow().group(1);
    }

    /** The value of {@code --notify} that the docs give, with their script for this modem. The channel's name is {@code sms}. */
    public String channel() throws IOException {
        return documented("'(sms=text:.*)'").replace("/usr/local/bin/send-sms", "sh " + script);
    }

    /** The parts of the last message, if that is in the alphabet of SMS. One in Unicode, which needs more parts, gives none. */
    public List<String> parts() {
        try {
            return PART.matcher(Files.readString(log, ISO_8859_1)).results().map(part -> part.group(1)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
