package sensornet.sensor.shared;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sensornet.replication.logbook.Edit;

/**
 * A host's logbook entry about its shared sources. It determines which hosts take turns, and lists the sensors that the host receives.
 *
 * @param hears whether the host has a shared source that sends by itself, such as a radio receiver
 * @param polls whether the host has a shared source that is polled
 */
public record Declaration(boolean hears, boolean polls, List<Claim> claims) {
    /** The kind of the logbook's entries; the key is the host. */
    public static final String KIND = "shared";
    public static final Declaration NONE = new Declaration(false, false, List.of());
    /** The number of claims that fit into one logbook entry, even with ids of the maximum length. */
    static final int MAX_CLAIMS = 80;
    private static final int CLAIMS_IN_A_FIELD = 20;
    private static final int NAMED_IN_SUMMARY = 3;
    private static final Pattern CLAIM = Pattern.compile("([\\w.-]{1,64}):(heard|polled):(ok|faint|down):(\\w{1,8})");

    /** How well a host receives a sensor. */
    public enum State {
        OK,
        /** The host no longer receives this sensor, although its source is not known to have failed. */
        FAINT,
        /** The host's source for this sensor delivers no readings at all. */
        DOWN
    }

    /** @param options a checksum of the options that change the sensor's values */
    public record Claim(String sensor, boolean polled, State state, String options) {
        private String text() {
            return sensor + (polled ? ":polled:" : ":heard:") + state.name().toLowerCase(Locale.ROOT) + ':' + options;
        }
    }

    public Declaration {
        claims = claims.stream().limit(MAX_CLAIMS).sorted(Comparator.comparing(Claim::text)).toList();
    }

    /** Parses a logbook entry. Unrecognised claims are skipped, because a newer release on another host may have written them. */
    public static Declaration of(Map<String, String> fields) {
        List<Claim> claims = new ArrayList<>();
        for (int i = 0; i < MAX_CLAIMS / CLAIMS_IN_A_FIELD; i++) {
            for (String text : fields.getOrDefault("sensors" + i, "").split(" ")) {
                Matcher claim = CLAIM.matcher(text);
                if (claim.matches()) {
                    claims.add(new Claim(claim.group(1), claim.group(2).equals("polled"),
                            State.valueOf(claim.group(3).toUpperCase(Locale.ROOT)), claim.group(4)));
                }
            }
        }
        return new Declaration("true".equals(fields.get("hears")), "true".equals(fields.get("polls")), claims);
    }

    public Edit edit(String host) {
        if (equals(NONE)) {
            return Edit.remove(KIND, host, Map.of(Edit.SUMMARY, host + " has no shared source any more"));
        }
        Map<String, String> fields = new HashMap<>(Map.of("hears", "" + hears, "polls", "" + polls, Edit.SUMMARY, summary(host)));
        for (int i = 0; i < claims.size(); i++) {
            fields.merge("sensors" + i / CLAIMS_IN_A_FIELD, claims.get(i).text(), (before, next) -> before + ' ' + next);
        }
        return Edit.put(KIND, host, fields);
    }

    /** Returns whether the host currently receives the sensor. */
    public boolean gets(String sensor) {
        return claims.stream().anyMatch(claim -> claim.sensor.equals(sensor) && claim.state == State.OK);
    }

    /** Returns the ids of the sensors whose source delivers no readings. */
    public List<String> down() {
        return claims.stream().filter(claim -> claim.state == State.DOWN).map(Claim::sensor).toList();
    }

    private String summary(String host) {
        List<String> got = claims.stream().filter(claim -> claim.state == State.OK).map(Claim::sensor).toList();
        return host + (got.isEmpty() ? " has a shared source" : " shares " + abbreviate(got))
                + (down().isEmpty() ? "" : "; it gets nothing from " + abbreviate(down()));
    }

    /** Formats a shortened list, such as "a, b, c and 2 more". */
    static String abbreviate(List<String> ids) {
        return ids.stream().limit(NAMED_IN_SUMMARY).collect(Collectors.joining(", "))
                + (ids.size() > NAMED_IN_SUMMARY ? " and " + (ids.size() - NAMED_IN_SUMMARY) + " more" : "");
    }
}
