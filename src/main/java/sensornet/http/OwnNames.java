package sensornet.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The names under which others on the local network know this host. */
public final class OwnNames {
    private static final Set<String> NAMES = names();

    private OwnNames() {
    }

    /** @param host as in a request, perhaps with a port */
    static boolean include(String host) {
        return NAMES.contains(host.toLowerCase(Locale.ROOT).replaceFirst(":\\d{0,5}$", "").replaceFirst("\\.$", ""));
    }

    /** The name of this host, or "". Asks no name service, which could take long. */
    public static String host() {
        String name = "";
        try {
            name = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip().toLowerCase(Locale.ROOT);
        } catch (IOException e) {
            String windows = System.getenv("COMPUTERNAME");
            name = windows == null ? "" : windows.toLowerCase(Locale.ROOT);
        }
        return name;
    }

    private static Set<String> names() {
        String name = host();
        String first = name.replaceFirst("\\..*", "");
        return first.isEmpty() ? Set.of() : new HashSet<>(List.of(name, first, first + ".local"));
    }
}
