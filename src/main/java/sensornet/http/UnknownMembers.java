package sensornet.http;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sensornet.base.json.JsonReader;
import sensornet.base.json.JsonWriter;

/**
 * Wraps a change, and warns in its response about the parts of the request that it ignored. Refusing them would break programs that have
 * always sent them. The warning names only keys, because a value may be a secret.
 *
 * @param known the JSON members that the route accepts
 */
record UnknownMembers(List<String> known, Change change) implements Change {
    private static final int MAX_NAMED = 5;

    @Override
    public String apply(ChangeRequest request) throws IOException {
        String response = change.apply(request);
        String warnings = memberWarning(request) + parameterWarning(request);
        if (!warnings.isEmpty() && JsonReader.read(response) instanceof Map<?, ?> members && members.get("text") instanceof String text) {
            return response.replace(textMember(text), textMember(text + warnings));
        }
        return response;
    }

    private String memberWarning(ChangeRequest request) {
        List<String> unknown = request.memberNames().stream().filter(name -> !known.contains(name)).toList();
        String advice = known.isEmpty() ? "This route takes none." : "Valid members are " + String.join(", ", known) + ".";
        return warning("unknown JSON member", unknown, advice);
    }

    private static String parameterWarning(ChangeRequest request) {
        return warning("URL parameter", request.parameterNames(), "A POST reads only its JSON body.");
    }

    private static String warning(String noun, List<String> names, String advice) {
        List<String> ignored = names.stream().filter(name -> !Query.EVERYWHERE.contains(name)).toList();
        if (ignored.isEmpty()) {
            return "";
        }
        String named = ignored.stream().limit(MAX_NAMED).map(name -> "'" + Query.shown(name) + "'").collect(Collectors.joining(", "));
        String more = ignored.size() > MAX_NAMED ? " and " + (ignored.size() - MAX_NAMED) + " more" : "";
        return "\nWarning: ignored the " + noun + (ignored.size() > 1 ? "s " : " ") + named + more + ". " + advice;
    }

    private static String textMember(String text) {
        return "\"text\":" + new JsonWriter().value(text);
    }
}
