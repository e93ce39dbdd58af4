package sensornet.replication.store.directory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.base.file.FileChanges;
import sensornet.base.file.LiveFiles;

/**
 * Where the files of a directory are: each under its own name, unless that is taken. It is taken while something has it that cannot be
 * moved, such as an immutable file or one that a spreadsheet holds, and where the file system ignores case and another file came first.
 * Then the file is beside it.
 */
public final class Places {
    private static final String BESIDE = LiveFiles.BESIDE;
    private final Path directory;
    private final Set<String> taken = new HashSet<>();
    /** The files that came first, by their names in lower case; null where case counts. */
    private Map<String, String> firsts;

    public Places(Path directory) {
        this.directory = directory;
    }

    public Path of(String name) {
        if (!isFirst(name)) {
            taken.add(name);
        }
        return directory.resolve(taken.contains(name) ? name + BESIDE : name);
    }

    private boolean isFirst(String name) {
        return firsts == null || firsts.computeIfAbsent(name.toLowerCase(Locale.ROOT), lower -> name).equals(name);
    }

    /** See {@link sensornet.replication.store.disk.Disk#list}. Call it first: it finds out which names are taken, and whether case counts. */
    public List<String> list() throws IOException {
        Set<String> names = new TreeSet<>(files());
        String lock = DataDirectory.LOCK.toUpperCase(Locale.ROOT);
        if (firsts == null && !names.contains(lock) && Files.exists(directory.resolve(lock))) {
            firsts = new HashMap<>();
        }
        for (String name : List.copyOf(names)) {
            if (name.endsWith(BESIDE)) {
                names.remove(name);
                taken.add(name.substring(0, name.length() - BESIDE.length()));
            } else {
                isFirst(name);
            }
        }
        for (String name : taken) {
            if (LiveFiles.isFile(of(name))) {
                names.add(name);
            } else {
                names.remove(name);
            }
        }
        return List.copyOf(names);
    }

    /** Returns the names of the files as they are on disk, including those that are beside their places. */
    public List<String> files() throws IOException {
        return names(file -> Files.isRegularFile(file) || LiveFiles.isFile(file));
    }

    /** Without names that this program never gives. In some locales, Java cannot even open a file with such a name. */
    private List<String> names(Predicate<Path> which) throws IOException {
        try (Stream<Path> files = LiveFiles.list(directory)) {
            return files.filter(which).map(p -> p.toFile().getName()).filter(name -> name.chars().allMatch(c -> c < 128)).toList();
        }
    }

    public boolean isUsable(String name) {
        return isUsable(of(name));
    }

    private static boolean isUsable(Path file) {
        return !Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                || Files.isRegularFile(file) && Files.isReadable(file) && Files.isWritable(file);
    }

    /** See {@link sensornet.replication.store.disk.Disk#unusable}. */
    public List<String> unusable(String suffix) throws IOException {
        list();
        Set<String> names = new TreeSet<>(taken(suffix));
        names.addAll(names(file -> file.toString().endsWith(suffix) && !(isUsable(file) && opens(file))));
        return List.copyOf(names);
    }

    /** An append-only file looks as if it could be written. */
    private static boolean opens(Path file) {
        try (FileChannel opened = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return opened.isOpen();
        } catch (IOException e) {
            return false;
        }
    }

    /** See {@link sensornet.replication.store.disk.Disk#vacate}. */
    public boolean vacate(String name, String aside) throws IOException {
        Path place = directory.resolve(name);
        if (!isFirst(name)) {
            taken.add(name);
            return false;
        }
        try {
            if (Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
                FileChanges.AT_ONCE.replace(place, of(aside));
            }
            if (taken.contains(name) && Files.exists(of(name))) {
                FileChanges.AT_ONCE.replace(of(name), place);
            }
        } catch (FileSystemException e) {
            taken.add(name);
            return false;
        }
        taken.remove(name);
        return true;
    }

    /** The names with that ending that are taken. */
    public List<String> taken(String suffix) {
        return taken.stream().filter(name -> name.endsWith(suffix)).sorted().toList();
    }
}
