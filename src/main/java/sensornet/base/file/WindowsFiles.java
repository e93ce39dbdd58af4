package sensornet.base.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import sensornet.base.Internal;

/**
 * Replaces and deletes files under Windows' three rules for a file that is open:
 *
 * <ol>
 * <li>Nothing can be renamed onto it, but it can be renamed itself. So it steps aside first, and its readers keep reading it.
 * <li>If it is deleted, it blocks its name until it is closed. So it first gets a name that nobody needs.
 * <li>A program that does not share it forbids all of this. A virus scanner soon lets go, so each step is repeated for a while.
 * </ol>
 *
 * <p>A file that has stepped aside counts for as long as nothing has its name. So a crash at any step leaves the old file or the new
 * one, and {@link #recover} only has to put names in order.
 */
@Internal
public final class WindowsFiles {
    /** The ending of a file that has stepped aside. */
    static final String ASIDE = ".being-replaced";
    private static final String DELETED = ".being-deleted";
    private static final int PAUSE_MS = 20;
    private final Steps steps;
    private final int patienceMs;

    /** What the system does at once or not at all. Tests have it in memory. */
    public interface Steps {
        boolean isFile(String name);

        void move(String from, String to) throws IOException;

        /** A missing file is no failure. */
        void remove(String name) throws IOException;

        /** A number that no earlier call has given. */
        long fresh();

        /** False if the thread is to end. */
        boolean pause(int millis);
    }

    /** Something that a virus scanner may be in the way of. */
    public interface Attempt<T> {
        T run() throws IOException;
    }

    /** @param patienceMs for how long a step is repeated */
    public WindowsFiles(Steps steps, int patienceMs) {
        this.steps = steps;
        this.patienceMs = patienceMs;
    }

    /** @throws FileHeld both files are as they were */
    public void replace(String from, String to) throws IOException {
        discard(from + ASIDE);
        if (!patiently(() -> movesAtOnce(from, to))) {
            swap(from, to);
        }
    }

    private boolean movesAtOnce(String from, String to) throws IOException {
        try {
            steps.move(from, to);
            return true;
        } catch (AccessDeniedException e) {
            if (steps.isFile(to)) {
                return false;
            }
            throw e;
        }
    }

    private void swap(String from, String to) throws IOException {
        discard(to + ASIDE);
        move(to, to + ASIDE);
        try {
            move(from, to);
        } catch (FileSystemException e) {
            moveBack(to);
            throw e;
        }
        discardIfPossible(to + ASIDE);
    }

    private void moveBack(String name) throws IOException {
        try {
            move(name + ASIDE, name);
        } catch (FileHeld e) {
            throw new IOException(e.getMessage(), e); // a caller must not go on as if nothing had changed
        }
    }

    /** Frees the name, if a file has it. */
    public void delete(String name) throws IOException {
        discard(name + ASIDE); // it would count again
        discard(name);
    }

    private void discard(String name) throws IOException {
        if (steps.isFile(name)) {
            String unneeded = name + "." + Long.toHexString(steps.fresh()) + DELETED;
            move(name, unneeded);
            discardIfPossible(unneeded);
        }
    }

    private void discardIfPossible(String leftover) throws IOException {
        try {
            if (isDeleted(leftover)) {
                patiently(() -> {
                    steps.remove(leftover);
                    return leftover;
                });
            } else {
                discard(leftover);
            }
        } catch (FileSystemException e) {
            // It does not count any more, and the next start removes it.
        }
    }

    /** Whether the name is that of a deleted file which somebody still has open. */
    public static boolean isDeleted(String name) {
        return name.endsWith(DELETED);
    }

    /** The name that a file had before it stepped aside; any other stays as it is. */
    static String ownName(String name) {
        return name.endsWith(ASIDE) ? name.substring(0, name.length() - ASIDE.length()) : name;
    }

    /** Whether only an unfinished change leaves such a name. */
    public static boolean isLeftover(String name) {
        return isDeleted(name) || name.endsWith(ASIDE);
    }

    /** Gives a {@linkplain #isLeftover leftover} its name back if it counts, and deletes it otherwise. Nobody else may be changing it. */
    public void recover(String leftover) throws IOException {
        if (steps.isFile(leftover) && !steps.isFile(ownName(leftover))) {
            move(leftover, ownName(leftover));
        } else {
            discardIfPossible(leftover);
        }
    }

    private void move(String from, String to) throws IOException {
        patiently(() -> {
            steps.move(from, to);
            return to;
        });
    }

    /** Repeats an attempt for as long as it is refused in a way that may pass, and patience lasts. */
    public <T> T patiently(Attempt<T> attempt) throws IOException {
        for (int waited = 0; ; waited += PAUSE_MS) {
            try {
                return attempt.run();
            } catch (FileSystemException e) {
                // A sharing violation has no class of its own, and its text is in the user's language.
                boolean isHeld = e.getClass() == FileSystemException.class;
                boolean mayPass = (isHeld || e instanceof AccessDeniedException) && steps.isFile(e.getFile());
                if (!mayPass || waited >= patienceMs || !steps.pause(PAUSE_MS)) {
                    throw mayPass && isHeld ? new FileHeld(e) : e;
                }
            }
        }
    }
}
