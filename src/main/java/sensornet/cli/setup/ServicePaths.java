package sensornet.cli.setup;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.text.Passwords;
import sensornet.cli.ChangeOptions;

/**
 * Finds the files in a source or a command that the owner's terminal reaches, and the service does not.
 *
 * @param root the directory in which the service runs; only a test has another than {@code /}
 */
record ServicePaths(SystemService service, Path optionsFile, Path root) {
    /** What follows the colon of {@code [NAME=]KIND:}, unless that is a URL. */
    private static final Pattern ARGUMENT = Pattern.compile("(?s)(?:[^=:/]*=)?\\w+:(?!//)(.*)");
    /** A word as the shell sees it: what stands in quotes, or what stands between blanks and operators. */
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|[^\\s'\";|&<>()=?]+");
    /** The service has another directory and another home than the owner. */
    private static final List<String> OF_THE_OWNER = List.of("./", "../", "~/", "$HOME/");
    private static final Pattern HOME = Pattern.compile("^(~|\\$HOME)/");
    /** As in {@code >> ~/alarms.log}. The service may make a file in its own home. */
    private static final Pattern OUTPUT_TO_HOME = Pattern.compile(">\\s*\"?(~|\\$HOME)/[^\\s;|&]*");
    /** The files that follow such a program, up to the shell's next operator, may be on another host or in a container. */
    private static final Pattern RUNS_ELSEWHERE = Pattern.compile("\\b(ssh|autossh|dbclient|adb|docker|podman|kubectl|lxc|incus|chroot)\\s"
            + "(?:'[^']*'|\"[^\"]*\"|[^'\";|&<>]+)*+");
    /** The {@code PATH} that systemd gives a service. */
    private static final List<String> PROGRAM_DIRECTORIES = List.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin");

    ServicePaths(HostOptions options) {
        this(new SystemService(options.peerId()), options.path());
    }

    ServicePaths(SystemService service, Path optionsFile) {
        this(service, optionsFile, Path.of("/"));
    }

    /** @throws IllegalArgumentException with {@link #fault} */
    void check(String value) {
        fault(value).ifPresent(fault -> {
            throw new IllegalArgumentException(fault);
        });
    }

    /** Of a value of {@code --sensor} or {@code --notify}: one line that says where to put the file. */
    Optional<String> fault(String value) {
        Matcher argument = ARGUMENT.matcher(value);
        if (!argument.matches()) {
            return Optional.empty();
        }
        String local = RUNS_ELSEWHERE.matcher(argument.group(1)).replaceAll("$1");
        String command = OUTPUT_TO_HOME.matcher(local).replaceAll("");
        List<String> words = WORD.matcher(command).results().map(word -> word.group().replaceAll("^['\"]|['\"]$", "")).toList();
        for (String word : words) {
            Optional<String> obstacle = word.startsWith("/") ? ofWholePath(new File(word)) : ofOtherWord(word, words);
            if (obstacle.isPresent()) {
                return Optional.of("the service cannot reach " + Passwords.hide(word) + ", since " + obstacle.get() + ": " + remedy(word));
            }
        }
        return Optional.empty();
    }

    private Optional<String> ofOtherWord(String word, List<String> command) {
        boolean isInstalledProgram = word.equals(command.get(0)) && isOnPath(word);
        if (command.contains("cd") || isInstalledProgram || existsForService(word)) {
            return Optional.empty();
        }
        // A plain word such as "temp" is most likely no file, even if one here is called so.
        boolean isFileHere = word.matches(".*[./].*") && new File(word).isFile();
        boolean isRelative = isFileHere || OF_THE_OWNER.stream().anyMatch(word::startsWith);
        return isRelative && isForService() ? Optional.of("its working directory is /, not your current directory") : Optional.empty();
    }

    private boolean isOnPath(String word) {
        return !word.contains("/") && PROGRAM_DIRECTORIES.stream().anyMatch(directory -> existsForService(directory + "/" + word));
    }

    private boolean existsForService(String file) {
        return new File(root.toFile(), HOME.matcher(file).replaceFirst(ChangeOptions.OF_SERVICE + "/")).exists();
    }

    /** A peer that the owner starts by hand runs in her directory. */
    private boolean isForService() {
        return optionsFile.startsWith(SystemService.CONFIG) || service.reads(optionsFile);
    }

    /** The command itself may make a file that is missing or empty, such as a lock. */
    private Optional<String> ofWholePath(File file) {
        if (!file.isFile() || file.length() == 0 || !isForService()) {
            return Optional.empty();
        }
        if (file.getPath().matches("(/var)?/tmp/.*") && service.has("PrivateTmp", "yes")) {
            return Optional.of("it has its own private /tmp");
        }
        return service.mayNotRead(file.getPath()) ? Optional.of("its user " + SystemService.USER + " has no permission to read the file")
                : Optional.empty();
    }

    private static String remedy(String word) {
        File file = new File(word);
        if (file.isFile() && !file.canExecute()) {
            return "keep the file where the service can read it, such as in /usr/local/share, and use its absolute path";
        }
        return Passwords.hide("copy it with 'sudo install " + word + " /usr/local/bin', and use /usr/local/bin/" + file.getName());
    }
}
