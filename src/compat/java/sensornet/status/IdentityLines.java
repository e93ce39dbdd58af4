package sensornet.status;

import java.io.IOException;
import java.util.regex.Pattern;

/** @deprecated the class of release 0.2.0, unchanged; use {@link sensornet.export.RowOutput} */
@Deprecated
public final class IdentityLines implements RowOutput.Lines {
    /**
     * Quantities that a sensor calls like a part of the identity. They get another name in JSON, where a parser keeps only one of two equal
     * names. Columns of CSV keep theirs: {@link ReadingFeed} tells them by their places, and passes the names on.
     */
    private static final Pattern OWN_NAMES = Pattern.compile(",\"(origin|n|position)\":");
    private static final int NANOS_PER_MS = 1_000_000;
    /** The digits of a fraction of a second in milliseconds. */
    private static final int MS_DIGITS = 3;

    private final boolean wanted;
    private final RowFormat format;
    private final RowOutput.Lines out;
    private String timestamp = "";
    private String origin = "";
    private long n;
    private String position = "";

    /** @param wanted false: lines of CSV and JSON stay as they are */
    public IdentityLines(boolean wanted, RowFormat format, RowOutput.Lines out) {
        this.wanted = wanted;
        this.format = format;
        this.out = out;
    }

    /** Sets the identity of the next row. */
    public void of(String time, String who, long counter, String at) {
        timestamp = time;
        origin = who;
        n = counter;
        position = at;
    }

    @Override
    public void line(String text) throws IOException {
        if (format == RowFormat.INFLUX) {
            out.line(text.charAt(0) == '#' || isFiner(timestamp) ? text : withOwnNanosecond(text));
        } else if (!wanted) {
            out.line(text);
        } else if (format == RowFormat.JSON) {
            out.line(OWN_NAMES.matcher(text.substring(0, text.length() - 1)).replaceAll(",\"q_$1\":")
                    + ",\"origin\":\"" + origin + "\",\"n\":" + n + ",\"position\":\"" + position + "\"}");
        } else {
            boolean header = !Character.isDigit(text.charAt(0));
            int at = behindSix(text);
            out.line(text.substring(0, at) + (header ? ",origin,n,position"
                    : "," + origin + "," + n + "," + position) + text.substring(at));
        }
    }

    private static boolean isFiner(String time) {
        int point = time.indexOf('.');
        int digits = 0;
        while (point >= 0 && point + 1 + digits < time.length() && Character.isDigit(time.charAt(point + 1 + digits))) {
            digits++;
        }
        return digits > MS_DIGITS;
    }

    /**
     * The counter distinguishes readings of one origin, and keeps their order. The hash usually distinguishes readings of
     * two origins.
     */
    private String withOwnNanosecond(String text) {
        int at = text.lastIndexOf(' ') + 1;
        long nanos = Long.parseLong(text.substring(at));
        long own = Math.floorMod(n + origin.hashCode(), (long) NANOS_PER_MS);
        return nanos > Long.MAX_VALUE - own ? text : text.substring(0, at) + (nanos + own);
    }

    private static int behindSix(String text) {
        int at = -1;
        for (int i = 0; i < RowFormat.COLUMNS.size() && (i == 0 || at >= 0); i++) {
            at = text.indexOf(',', at + 1);
        }
        return at < 0 ? text.length() : at;
    }
}
