package sensornet.base.text;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.base.Internal;

/** Finds the passwords in a sensor's command, by the options, names and headers that usual programs take them with. */
@Internal
public final class Passwords {
    private static final String HIDDEN = "****";
    private static final String NAME = "(?i:pass(?:w(?:oo?r)?[dt]|phrase|key|code)?|kennwort|pwd?|psk|token|secret|key|appid|auth"
            + "|community|bearer)";
    /** Up to the sign before the password. Only in quotes can it have blanks. */
    private static final String USER = "(?:'[^':]{0,200}?|\"[^\":]{0,200}?|(?:\\\\ |[^\\s:]){0,200}?)";
    /** A secret begins behind each of these, and runs to the end of the shell's word. */
    private static final List<Pattern> LEADS = Stream.of(
            "(?<!\\S)(?<!\\bgrep |\\bgrep -[a-zA-Z]{1,9} )-P\\s*+(?!(?:none|even|odd)(?![^\\s|;]))", // for Modbus it is the parity
            "(?<!\\S)(?<!\\bdate )(?:-[a-zA-Z]{0,5}[uU]\\s*+|--(?:proxy-)?user[\\s=]++)" + USER + ":(?!//)",
            "(?<!\\S)--?[\\w-]{0,30}" + NAME + "\\s++(?!-)", NAME + "=|" + NAME + "\\\\?[\"']\\s*+:\\s*+", "[?&]p=",
            "(?i:authorization|cookie|[a-z]-(?:key|token|secret|auth)|apikey|password):\\s*+|\\bBearer\\s++",
            // Each service has its own header for a secret, so it is the harmless ones that are known.
            "(?<!\\S)(?:-[a-zA-Z]{0,5}H\\s*+|--(?:proxy-)?header[\\s=]++)\\\\?[\"']?"
                    + "(?!(?i:accept[\\w-]{0,20}|content-type|user-agent|host|cache-control):)[\\w-]{1,60}+:(?!//)\\s*+",
            option("sshpass|mysql|mariadb|mongo(?:sh|export)?", "-p"), option("redis-cli|https?|xh", "-a"), option("influx", "-t"),
            option("curl", "-[a-zA-Z]{0,5}b|--cookie(?!-)"), option("curl", "-[a-zA-Z]{0,5}E|--(?:proxy-)?cert") + USER + ":",
            option("smbclient|smbget|rpcclient", "-U|--user") + USER + "%",
            option("snmp[a-z]{1,9}", "-c"), option("snmp[a-z]{1,9}", "-A"), option("snmp[a-z]{1,9}", "-X"))
            .map(Pattern::compile).toList();
    /** The first group of each is secret. Over HTTP, a user without a password is a token. */
    private static final List<Pattern> IN_URL = List.of(Pattern.compile("://[^:/\\s]{0,200}+:(?!\\d{1,5}/)(\\S{1,200})@"),
            Pattern.compile("(?i)\\b(?:http|ws)s?://([^:/@\\s]{1,2000}+):?@"));
    private static final Pattern WORD = Pattern.compile("(?s)(?:'[^']*+'?|\"(?:[^\"\\\\]|\\\\.?)*+\"?|\\\\.?|[^\\s'\"\\\\|;])++");

    /** The first word behind plain variables. It is no variable itself, whose value the shell might have to compute. */
    private static final Pattern PROGRAM = Pattern.compile("^(?:\\s*+\\w++=(?:'[^']*+'|\"[^\"\\\\(`]*+\"|[\\w./:,+-]++)*+\\s)*+[\\s('\"]*+"
            + "((?:[\\P{ASCII}\\w./\\\\~+-]++|:\\\\)++)(?![=:])");

    private Passwords() {
    }

    /** An option that takes a secret only in these programs. */
    private static String option(String programs, String names) {
        return "\\b(?:" + programs + ")(?:\\.exe)?[\"']?\\s(?:[^|;]{0,200}?\\s)??(?:" + names + ")\\s*+";
    }

    /** The command as logs and findings show it. Any argument may be a password, so it is only the name of the program. */
    public static String program(String command) {
        return PROGRAM.matcher(command).results().map(found -> found.group(1)).findFirst().orElse(HIDDEN);
    }

    /** The command as its owner is shown it, who has to tell it from others. */
    public static String hide(String command) {
        BitSet secret = places(command);
        StringBuilder shown = new StringBuilder();
        for (int i = 0; i < command.length(); i = secret.get(i) ? secret.nextClearBit(i) : i + 1) {
            shown.append(secret.get(i) ? HIDDEN : command.substring(i, i + 1));
        }
        return shown.toString();
    }

    /** The secrets of the command, as they are written there. */
    public static Stream<String> in(String command) {
        BitSet secret = places(command);
        return secret.stream().filter(i -> i == 0 || !secret.get(i - 1)).mapToObj(i -> command.substring(i, secret.nextClearBit(i)));
    }

    /** The message without any piece of those secrets: a shell or an option may have cut them at a blank, a comma or a quote. */
    public static String remove(Stream<String> secrets, String message) {
        List<String> pieces = secrets.flatMap(secret -> Stream.of(secret.split("[\\s,;=:@&'\"\\\\]+"))).filter(piece -> piece.length() > 1)
                .distinct().sorted(Comparator.comparingInt(String::length).reversed()).toList();
        String shown = message;
        for (String piece : pieces) {
            shown = shown.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(piece) + "(?!\\p{Alnum})", HIDDEN);
        }
        return shown;
    }

    private static BitSet places(String command) {
        BitSet secret = new BitSet();
        IN_URL.stream().flatMap(place -> place.matcher(command).results()).forEach(url -> secret.set(url.start(1), url.end(1)));
        List<MatchResult> words = WORD.matcher(command).results().toList();
        LEADS.stream().flatMap(lead -> lead.matcher(command).results()).forEach(lead -> words.stream()
                .filter(word -> word.start() <= lead.end() && lead.end() < word.end()).forEach(word -> secret.set(lead.end(), word.end())));
        return secret;
    }
}
