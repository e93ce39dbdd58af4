package sensornet.notify.channel;

import static sensornet.notify.channel.ChannelUrl.require;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.Internal;

/**
 * One value of {@code --notify}: {@code [NAME=]URL}.
 *
 * @param name empty if none is given
 * @param after the text of {@code ?after=}, or empty
 * @param senders one for each target of the URL, so that a target that fails makes no other get a message twice
 */
public record ChannelOption(String name, String after, List<Sender> senders) {
    public static final int MAX_LENGTH = 4_000;
    private static final String HIDDEN = "****";
    private static final Pattern FORM = Pattern.compile("(?s)(?:([^=:/]*)=)?(((?i:" + NotificationService.anyPrefix() + ")).*)");
    private static final Pattern NAME = Pattern.compile("\\p{L}[\\p{L}\\p{M}\\p{N}._-]{0,31}");
    private static final Pattern AFTER = Pattern.compile("(?i)([?&])after=([^&]*)(&?)");
    private static final Pattern AFTER_COMMAND = Pattern.compile("(\\?)after=([^&\\s'\"]*)()$");
    private static final Pattern DURATION = Pattern.compile("[0-9][0-9.dhms]{0,30}");

    public ChannelOption {
        senders = List.copyOf(senders);
    }

    /** @throws IllegalArgumentException with one line that quotes nothing of the text */
    public static ChannelOption parse(String text) {
        return parse(text, new HashMap<>());
    }

    /** @param logins the same map for all options of a host, so that those with one mail account share its login */
    @Internal
    public static ChannelOption parse(String text, Map<List<?>, MailLogin> logins) {
        require(text.length() <= MAX_LENGTH, "is longer than " + MAX_LENGTH + " characters");
        Matcher form = FORM.matcher(text.strip());
        require(form.matches(), "must be [NAME=]URL, where the URL begins with " + NotificationService.listOfPrefixes());
        String name = form.group(1);
        require(name == null || NAME.matcher(name).matches(), "the name must be 1-32 letters, digits, . _ or -, and begin with a letter");
        String url = form.group(2);
        NotificationService service = NotificationService.of(form.group(3));
        boolean command = service.isCommand();
        require(command || url.chars().noneMatch(Character::isISOControl), "contains a control character: type it again");
        Pattern pattern = command ? AFTER_COMMAND : AFTER;
        Matcher after = pattern.matcher(url);
        String delay = "";
        if (after.find()) {
            delay = after.group(2);
            require(DURATION.matcher(delay).matches(), "after= must be a duration such as 30m");
            // The parameter is ours, so a webhook does not get it.
            url = url.substring(0, after.start()) + (after.group(3).isEmpty() ? "" : after.group(1)) + url.substring(after.end());
            require(!pattern.matcher(url).find(), "after= is given twice: give it once");
        }
        return new ChannelOption(name == null ? "" : name, delay, service.senders(url, logins));
    }

    /** Whether a channel may be called so. */
    @Internal
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** How long an escalation waits; 0 for other channels. */
    public long afterMs(Function<String, Duration> durations) {
        try {
            return after.isEmpty() ? 0 : durations.apply(after).toMillis();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("after=" + after + " " + e.getMessage(), e);
        }
    }

    /** Any text without its secrets. It is built from the few parts that are known to be harmless, so an error cannot leak. */
    public static String redact(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            return HIDDEN;
        }
        String name = form.group(1) != null && NAME.matcher(form.group(1)).matches() ? form.group(1) + "=" : "";
        String start = name + form.group(3).toLowerCase(Locale.ROOT);
        try {
            ChannelOption option = parse(text);
            // Behind a password with a bare slash or question mark, what looks like the server is a part of the login.
            boolean doubtful = form.group(2).substring(form.group(3).length()).matches("(?s)[^/?#]*[/?#].*@.*");
            String server = doubtful ? "" : option.senders.get(0).server();
            return start + (server.isEmpty() ? "" : server + "/") + HIDDEN + (option.after.isEmpty() ? "" : "?after=" + option.after);
        } catch (IllegalArgumentException e) {
            return start + HIDDEN;
        }
    }
}
