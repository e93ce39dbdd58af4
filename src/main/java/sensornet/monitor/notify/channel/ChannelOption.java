package sensornet.monitor.notify.channel;

import static sensornet.monitor.notify.channel.ChannelUrl.require;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.text.DurationText;

/**
 * One parsed value of {@code --notify}: {@code [NAME=]URL}.
 *
 * @param name the channel's name, or empty if none is given
 * @param after the text of {@code ?after=}, or empty
 * @param senders one sender for each target in the URL, so that retrying a failed target sends no duplicates to the others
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

    /** @throws IllegalArgumentException if the text is invalid; the message is one line and contains no secret */
    public static ChannelOption parse(String text) {
        return parse(text, new HashMap<>());
    }

    /** @param logins one map for all of a host's {@code --notify} values, so that those with the same mail account share one login */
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
            // Remove after= from the URL, because it is meant for Sensornet and must not reach a webhook.
            url = url.substring(0, after.start()) + (after.group(3).isEmpty() ? "" : after.group(1)) + url.substring(after.end());
            require(!pattern.matcher(url).find(), "after= is given twice: give it once");
        }
        return new ChannelOption(name == null ? "" : name, delay, service.senders(url, logins));
    }

    /** Returns whether the text is a valid channel name. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Returns the escalation delay from {@code after=}, or 0 if there is none. */
    public long afterMs() {
        try {
            return after.isEmpty() ? 0 : DurationText.parse(after).toMillis();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("after=" + after + " " + e.getMessage(), e);
        }
    }

    /** Returns the text with its secrets hidden. Only parts known to be harmless are copied, so even a malformed URL leaks nothing. */
    public static String redact(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            return HIDDEN;
        }
        String name = form.group(1) != null && NAME.matcher(form.group(1)).matches() ? form.group(1) + "=" : "";
        String start = name + form.group(3).toLowerCase(Locale.ROOT);
        try {
            ChannelOption option = parse(text);
            // If the password has an unescaped slash or question mark, the apparent server name is really part of the login.
            boolean doubtful = form.group(2).substring(form.group(3).length()).matches("(?s)[^/?#]*[/?#].*@.*");
            String server = doubtful ? "" : option.senders.get(0).server();
            return start + (server.isEmpty() ? "" : server + "/") + HIDDEN + (option.after.isEmpty() ? "" : "?after=" + option.after);
        } catch (IllegalArgumentException e) {
            return start + HIDDEN;
        }
    }
}
