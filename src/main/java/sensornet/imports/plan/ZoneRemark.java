package sensornet.imports.plan;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.base.text.ZoneNames;
import sensornet.imports.cell.Title;

/**
 * A zone in a line above the table. Any line that has one counts, in any language: its other words decide only how much.
 *
 * @param meanings several for an abbreviation such as CST; none if the line is about a zone that is not understood
 */
record ZoneRemark(String line, List<ZoneId> meanings, Weight weight) {
    /** What the import does about it, from the most to the least. */
    enum Weight {
        /** It uses the zone. */
        STATED,
        /** It asks, unless the option agrees. */
        MENTIONED,
        /** The same, but summer time may come on top: "(UTC+01:00) Amsterdam" and "Eastern Standard Time" are how Windows names regions. */
        STANDARD,
        /** It quotes the line, which is about something else, such as when the file was saved. */
        ASIDE
    }

    private static final Pattern SETTING = Pattern.compile(
            "(?i)(?:time[ _-]*zone|zeitzone|fuseau horaire|\\btz\\b|(?:utc|gmt|tz)[ _]?offset"
            + "|(?:offset|hours) (?:from|to) (?:utc|gmt|greenwich)|offset(?=\\W+\\d\\d:\\d\\d$))(?:[^:=\\d]{0,20}[:=]|\\S* )(.+)");
    private static final Pattern SENTENCE = Pattern.compile(
            "(?i)\\b(?:times?(?:tamps?)?|stamped|logged|recorded|given|reported) (?:are |is )?(?:in|are) (.+)");
    private static final Pattern HEDGE = Pattern.compile("(?i)\\b(?:not?|convert\\w*|add|subtract|behind|ahead|plus|minus|except)\\b");
    private static final Pattern NUMBER = Pattern.compile("([-+]?\\d{1,5}(?:\\.\\d+)?) ?(?:h|hours?|min\\w*|s|sec\\w*)?");
    private static final Pattern WINDOWS = Pattern.compile("\\((?:UTC|GMT)[^)]*\\) *[A-Z][^/]*$|Standard Time");
    /** One moment with its own zone. In brackets, a zone may as well hold for the whole file. */
    private static final Pattern MOMENT = Pattern.compile("(?<![-+\\d:])(?:\\d\\d?:\\d\\d|\\d{4}-\\d\\d-\\d\\d)[\\d:.T ]*(?:[AP]M )?"
            + "(?:(?:[A-Z][a-z]+ ){2,3}Time|[^\\s(]*)|(?i:export|creat|generat|download|print|saved)[^;]*\\d ?\\(.*");
    private static final Pattern UNIVERSAL = Pattern.compile("(?i)universal (?:coordinated )?time|greenwich mean|\\bzulu\\b|weltzeit"
            + "|temps universel|(?-i:(?<=[ei]n |\\d |\\()(?:UT|TU)\\b)");
    private static final Pattern AMERICAN = Pattern.compile("\\b(Eastern|Central|Mountain|Pacific)(?: [Tt]ime|$(?<=^\\w{7,8}))");
    /** Abbreviations that are words too. */
    private static final Pattern ORDINARY = Pattern.compile("\\b(?:WEST|WET|EAT|IST|AST|WAT|ADT)\\b|_[a-z]{3,4}$|(?<!\\S)\\(?[-+]\\d");
    private static final Pattern NAME = Pattern.compile("(?:UTC|GMT|(?<![^\\s(])) ?[-+\u2212] ?\\d\\d?:\\d\\d"
            + "|(?:UTC|GMT) ?[-+\u2212] ?[\\d.]+|\\b[A-Z][a-zA-Z]+(?:/[A-Z][\\w+-]+){1,2}|(?<!from |to )\\b[A-Z]{3,4}\\b(?!.?(?i:offset))");
    private static final int MOST_HOURS = 14;

    /** Several for a line that states several, such as a region and an offset. */
    static List<ZoneRemark> in(String line) {
        Matcher setting = SETTING.matcher(line);
        if (setting.find()) {
            String value = setting.group(1).strip();
            Matcher number = NUMBER.matcher(value);
            List<ZoneId> zones = number.matches() ? offset(number.group(1)) : zones(value);
            return zones.isEmpty() ? List.of(new ZoneRemark(line, zones, Weight.ASIDE)) : stated(line, value, zones);
        }
        Matcher sentence = SENTENCE.matcher(line);
        List<ZoneId> zones = sentence.find() ? zones(sentence.group(1)) : List.of();
        return zones.isEmpty() ? mentioned(line) : stated(line, sentence.group(1), zones);
    }

    /**
     * For a line such as "Time zone: CET" or "Times are in CET".
     *
     * @param text the part of the line that has the zones
     */
    private static List<ZoneRemark> stated(String line, String text, List<ZoneId> zones) {
        if (namesRegionByStandardTime(text)) {
            return List.of(new ZoneRemark(line, zones, Weight.STANDARD));
        }
        if (isHedged(line)) {
            return List.of(new ZoneRemark(line, zones, Weight.MENTIONED));
        }
        Stream<ZoneRemark> beside = NAME.matcher(text).results().map(name -> zones(name.group().strip()))
                .filter(other -> !other.isEmpty() && !other.equals(zones)).map(other -> new ZoneRemark(line, other, Weight.STANDARD));
        return Stream.concat(Stream.of(new ZoneRemark(line, zones, Weight.STATED)), beside).toList();
    }

    /** For any other line, which may have a zone without saying what it is for. */
    private static List<ZoneRemark> mentioned(String line) {
        String text = Title.of(line).namesTime() ? line : ORDINARY.matcher(line).replaceAll("");
        List<ZoneId> zones = zones(text);
        if (zones.isEmpty()) {
            return List.of();
        }
        boolean isOfOneMoment = zones(MOMENT.matcher(text).replaceAll("")).isEmpty();
        if (isOfOneMoment) {
            return List.of(new ZoneRemark(line, zones, Weight.ASIDE));
        }
        return List.of(new ZoneRemark(line, zones, namesRegionByStandardTime(text) ? Weight.STANDARD : Weight.MENTIONED));
    }

    private static boolean namesRegionByStandardTime(String text) {
        return WINDOWS.matcher(text).find() || AMERICAN.matcher(text).find();
    }

    /** "UTC, not local time" is plain, and "local time, not UTC" is not. */
    private static boolean isHedged(String line) {
        return HEDGE.matcher(line.replaceAll("(?i)\\bnot? (?:in )?(?:local|dst|daylight|summer)", "")).find();
    }

    private static List<ZoneId> zones(String text) {
        return ZoneNames.find(AMERICAN.matcher(UNIVERSAL.matcher(text).replaceAll("UTC")).replaceAll("in $1 Standard Time"));
    }

    /** Reads an offset in hours, minutes or seconds, or in the form +0530. Its size tells which, since these ranges hardly overlap. */
    private static List<ZoneId> offset(String digits) {
        double number = Double.parseDouble(digits);
        if (digits.matches("[-+](?:0\\d|1[0-4])\\d\\d")) {
            return ZoneNames.find(digits);
        }
        long seconds = Math.round(number * secondsPerUnit(Math.abs(number)));
        return seconds % 900 == 0 && Math.abs(seconds) <= MOST_HOURS * 3600 ? List.of(ZoneOffset.ofTotalSeconds((int) seconds)) : List.of();
    }

    private static int secondsPerUnit(double size) {
        if (size <= MOST_HOURS) {
            return 3600;
        }
        return size <= MOST_HOURS * 60 ? 60 : 1;
    }

    /** The same with no more weight than that. */
    ZoneRemark atMost(Weight most) {
        return weight.compareTo(most) < 0 ? new ZoneRemark(line, meanings, most) : this;
    }

    /** Whether a clock in that zone shows the same at that time. */
    boolean agrees(ZoneId zone, LocalDateTime time) {
        Instant near = time.toInstant(ZoneOffset.UTC);
        return meanings.stream().map(own -> own.getRules().getOffset(time)).anyMatch(own -> own.equals(zone.getRules().getOffset(time))
                || (weight == Weight.STANDARD && own.equals(zone.getRules().getStandardOffset(near))));
    }
}
