import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Writes the files of the Debian package that are made from others: the manual page, the completion and the changelog. The build
 * runs it: {@code java PackageTexts.java CHANGELOG.md JAR DIRECTORY VERSION}.
 */
final class PackageTexts {
    private static final Pattern RELEASE = Pattern.compile("(?m)^## [\\d.]+ \\((\\d{4}-\\d\\d-\\d\\d)\\)$");
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE, dd MMM yyyy", Locale.ENGLISH);
    private static final int EXTRA_FLAGS = 8;
    private static final byte BEST_COMPRESSION = 2;

    private PackageTexts() {
    }

    public static void main(String[] args) throws IOException {
        Path to = Files.createDirectories(Path.of(args[2]));
        Process man = peer(args[1], "man");
        Process completion = peer(args[1], "completion");
        String changelog = changelog(args[3], Files.readString(Path.of(args[0])));
        Files.write(to.resolve("changelog.gz"), packed(changelog.getBytes(StandardCharsets.UTF_8)));
        Files.write(to.resolve("peer.1.gz"), packed(man.getInputStream().readAllBytes()));
        String script = new String(completion.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Files.writeString(to.resolve("peer"), script.replaceFirst("^#!.*\n", "")); // bash reads it, and never runs it
    }

    private static Process peer(String jar, String command) throws IOException {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-jar", jar,
                command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /**
     * This version, in the form that Debian's tools read. If its heading has no date yet, it gets that of the release before, since the
     * clock would make two builds differ.
     */
    private static String changelog(String version, String text) {
        Matcher release = RELEASE.matcher(text);
        if (!release.find()) {
            throw new IllegalArgumentException("CHANGELOG.md has no line such as: ## 0.2.0 (2026-12-26)");
        }
        return "sensornet (" + version + ") stable; urgency=medium\n\n  * CHANGELOG.md in this directory says what is new.\n\n"
                + " -- The Sensornet authors <sensornet@users.noreply.example>  " + LocalDate.parse(release.group(1)).format(DAY)
                + " 00:00:00 +0000\n";
    }

    private static byte[] packed(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed) {
            {
                def.setLevel(Deflater.BEST_COMPRESSION);
            }
        }) {
            gzip.write(bytes);
        }
        byte[] all = packed.toByteArray();
        all[EXTRA_FLAGS] = BEST_COMPRESSION; // as gzip -9 says it
        return all;
    }
}
