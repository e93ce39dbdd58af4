package sensornet.replication.journal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import sensornet.model.ViewId;
import sensornet.model.ViewMark;

/**
 * Places in one history that keep their meaning when groups merge. A position says in which view its entry was ordered, and how
 * far some of the views before that one went; each view is named by a hash. Same (view, number), same prefix: so another journal
 * can tell how far it is the same. To others a position is an opaque text of at most {@link #MAX_LENGTH} characters.
 *
 * <p>Not thread-safe.
 */
public final class Positions {
    public static final int MAX_LENGTH = 512;
    /** Where every history begins. */
    public static final String START = "0";
    /** Views that a position names: its own, and those 1, 2, 4, 8... before it. */
    private static final int MOST_VIEWS = 15;
    private static final Pattern FORM = Pattern.compile("0|[0-9a-z]{1,12}-\\d{1,18}(\\.[0-9a-z]{1,12}-\\d{1,18}){0,14}");

    /** The journal's view list; ascending. */
    private final List<ViewMark> marks;
    /** Positions are mostly asked for in their order: the view of the last one, and what stands around its number. */
    private int view = -1;
    private String before;
    private String after;

    /** @param marks the journal's view list */
    public Positions(List<ViewMark> marks) {
        this.marks = marks;
    }

    /** The position of entry {@code seq}; 0 is the place in front of the first one. */
    public String of(long seq) {
        int index = indexOf(seq);
        if (index < 0) {
            return START;
        }
        if (index != view) {
            view = index;
            before = name(marks.get(index)) + "-";
            after = earlier(index);
        }
        return before + seq + after;
    }

    /** The view in which entry {@code seq} was ordered; null if there is none. */
    public ViewId viewOf(long seq) {
        int index = indexOf(seq);
        return index < 0 ? null : marks.get(index).id();
    }

    /** The last view that begins at or before {@code seq}, -1 if none does. */
    private int indexOf(long seq) {
        int low = 0;
        int high = marks.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (marks.get(middle).first() <= seq) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    private String earlier(int index) {
        StringBuilder text = new StringBuilder();
        for (int back = 1, n = 1; index - back >= 0 && n < MOST_VIEWS; back *= 2, n++) {
            text.append('.').append(name(marks.get(index - back))).append('-').append(marks.get(index - back + 1).first() - 1);
        }
        return text.toString();
    }

    /**
     * Up to which number this journal is, or will be, certainly the same as the one that gave the position. If that is {@link
     * #number} of the position, its entry is here too, or will come. With views left out this may be less than the truth, never more.
     *
     * @param position one that {@link #isPosition}
     */
    public long common(String position) {
        Map<Long, Long> ends = new HashMap<>();
        for (String each : position.equals(START) ? new String[0] : position.split("\\.")) {
            ends.putIfAbsent(Long.parseLong(each.substring(0, each.indexOf('-')), Character.MAX_RADIX),
                    Long.parseLong(each.substring(each.indexOf('-') + 1)));
        }
        for (int i = marks.size() - 1; i >= 0 && !ends.isEmpty(); i--) {
            Long theirs = ends.get(hash(marks.get(i)));
            if (theirs != null) {
                return i + 1 < marks.size() ? Math.min(theirs, marks.get(i + 1).first() - 1) : theirs;
            }
        }
        return 0;
    }

    /** Whether a peer may have given that text. */
    public static boolean isPosition(String text) {
        return text.length() <= MAX_LENGTH && FORM.matcher(text).matches();
    }

    /** The sequence number of the entry that the position stands for, in the history that it comes from. */
    public static long number(String position) {
        int earlier = position.indexOf('.');
        return position.equals(START) ? 0
                : Long.parseLong(position.substring(position.indexOf('-') + 1, earlier < 0 ? position.length() : earlier));
    }

    private static String name(ViewMark mark) {
        return Long.toString(hash(mark), Character.MAX_RADIX);
    }

    /** 60 bits of FNV-1a. */
    private static long hash(ViewMark mark) {
        ViewId id = mark.id();
        String text = id.epoch() + " " + id.leader() + " " + mark.first();
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return hash >>> 4;
    }
}
