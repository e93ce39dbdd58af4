package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The parameters of a request. One that is unknown or malformed is refused, so that a misspelled filter is not ignored. */
final class Query {
    private static final int MOST_SHOWN = 40;
    /** Libraries of browsers add the first to get past caches; the second is for {@link HttpGate}. */
    static final List<String> EVERYWHERE = List.of("_", "token");

    /** Answered with status 400 and its message: one line that names the parameter. */
    static final class Refused extends IOException {
        Refused(String message) {
            super(message);
        }
    }

    private final Map<String, List<String>> values = new HashMap<>();

    /**
     * @param known the names of all parameters of this path
     * @throws Refused the request has another parameter
     */
    Query(HttpExchange exchange, String... known) throws Refused {
        String query = exchange.getRequestURI().getRawQuery();
        for (String part : query == null ? new String[0] : query.split("&")) {
            int equals = part.indexOf('=');
            String name = decoded(equals < 0 ? part : part.substring(0, equals));
            if (!part.isEmpty() && !EVERYWHERE.contains(name) && !List.of(known).contains(name)) {
                throw new Refused("unknown parameter " + shown(name) + ": valid parameters are " + String.join(", ", known));
            }
            values.computeIfAbsent(name, n -> new ArrayList<>()).add(equals < 0 ? "" : decoded(part.substring(equals + 1)));
        }
    }

    private static String decoded(String text) throws Refused {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new Refused("'" + shown(text) + "' is not correctly URL-encoded");
        }
    }

    static String shown(String text) {
        String printable = text.replaceAll("\\p{C}", "?");
        return printable.length() > MOST_SHOWN ? printable.substring(0, MOST_SHOWN) + "..." : printable;
    }

    /** The refusal of a value that this path does not accept. */
    Refused refuse(String name, String must) {
        return new Refused(has(name) ? name + " must be " + must + ", but is '" + shown(values.get(name).get(0)) + "'"
                : name + " is required, and must be " + must);
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /** All values, in their order. */
    List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** @throws Refused there are several */
    String text(String name, String byDefault) throws Refused {
        List<String> all = all(name);
        if (all.size() > 1) {
            throw new Refused("the parameter " + name + " is given " + all.size() + " times");
        }
        return all.isEmpty() ? byDefault : all.get(0);
    }

    /**
     * Whether the parameter is there, alone or with a word for yes.
     *
     * @throws Refused its value means neither yes nor no
     */
    boolean flag(String name) throws Refused {
        String text = text(name, "false");
        if (!List.of("", "true", "1", "yes", "on", "false", "0", "no", "off").contains(text)) {
            throw refuse(name, "true or false");
        }
        return !List.of("false", "0", "no", "off").contains(text);
    }

    /** @throws Refused it is not a whole number, or less than {@code least} */
    long number(String name, long byDefault, long least) throws Refused {
        String text = text(name, null);
        if (text == null) {
            return byDefault;
        }
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) < least) {
            throw refuse(name, "a whole number of at least " + least);
        }
        return Long.parseLong(text);
    }
}
