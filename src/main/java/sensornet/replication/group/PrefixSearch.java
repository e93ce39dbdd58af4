package sensornet.replication.group;

/**
 * Finds how far two journals are the same, by asking which view the other one has at one sequence number after another. The
 * same as here means the same prefix (rule 5). A view list on the wire is thinned out, so it may say nothing of the place where
 * this journal ends: that of a peer that missed a hundred views.
 *
 * <p>See "State transfer" in docs/internals/protocol.md.
 */
final class PrefixSearch {
    /** Halves 60,000 sequence numbers down to one; what is left of more is cut and fetched again. */
    private static final int MAX_QUESTIONS = 16;

    /** Up to here the journals are the same for certain, and from {@code different} on they are not. */
    private long same;
    private long different;
    private int questions;

    /**
     * @param same up to here the view lists show the same journal
     * @param possiblySame from the next entry on they show another one
     */
    PrefixSearch(long same, long possiblySame) {
        this.same = same;
        this.different = possiblySame + 1;
    }

    boolean isOver() {
        return same + 1 >= different || questions == MAX_QUESTIONS;
    }

    /** Up to here the journals are the same for certain. */
    long same() {
        return same;
    }

    /**
     * The sequence number to ask for next. The end comes first, since most often this journal is a mere prefix of the other
     * one, of which nothing may be cut; then the commit mark, then halves.
     */
    long next(long committed) {
        questions++;
        if (questions == 1) {
            return different - 1;
        }
        return questions == 2 && same < committed && committed < different ? committed : same + (different - same) / 2;
    }

    /** Whether the journals may be the same up to {@code seq}, or further. */
    boolean maybeSame(long seq) {
        return seq < different;
    }

    void onAnswer(long asked, boolean sameView) {
        if (sameView) {
            same = asked;
        } else {
            different = asked;
        }
    }
}
