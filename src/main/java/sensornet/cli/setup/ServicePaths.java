package sensornet.cli.setup;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sensornet.base.text.Passwords;
import sensornet.cli.common.ChangeOptions;

/**
 * Detects files in a {@code --sensor} or {@code --notify} value that the user can access but the service cannot.
 *
 * @param root the service's working directory, which is {@code /} except in tests
 */
record ServicePaths(SystemService service, Path optionsFile, Path root) {
    /** Captures the argument in {@code [NAME=]KIND:ARGUMENT}. It does not match URLs ({@code KIND://...}). */
    private static final Pattern ARGUMENT = Pattern.compile("(?s)(?:[^=:/]*=)?\\w+:(?!//)(.*)");
    /** Matches a shell word: either quoted text, or text between whitespace and operators. */
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|[^\\s'\";|&<>()=?]+");
    /** Path prefixes that resolve differently for the service, which has its own working directory and home directory. */
    private static final List<String> RELATIVE_PREFIXES = List.of("./", "../", "~/", "$HOME/");
    private static final Pattern HOME = Pattern.compile("^(~|\\$HOME)/");
    /** Matches a redirection such as {@code >> ~/alarms.log}, which is fine because the service can write to its own home. */
    private static final Pattern OUTPUT_TO_HOME = Pattern.compile(">\\s*\"?(~|\\$HOME)/[^\\s;|&]*");
    /** Matches a program such as ssh or docker with its arguments, whose files may be on another host or in a container. */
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

    /** @throws IllegalArgumentException if the value names a file that the service cannot access */
    void check(String value) {
        problem(value).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
    }

    /** Returns a one-line problem and fix if the option value names a file that the service cannot access, or else empty. */
    Optional<String> problem(String value) {
        Matcher argument = ARGUMENT.matcher(value);
        if (!argument.matches()) {
            return Optional.empty();
        }
        String local = RUNS_ELSEWHERE.matcher(argument.group(1)).replaceAll("$1");
        String command = OUTPUT_TO_HOME.matcher(local).replaceAll("");
        List<String> words = WORD.matcher(command).results().map(word -> word.group().replaceAll("^['\"]|['\"]$", "")).toList();
        for (String word : words) {
            Optional<String> reason = word.startsWith("/") ? absolutePathProblem(new File(word)) : relativePathProblem(word, words);
            if (reason.isPresent()) {
                return Optional.of("the service cannot reach " + Passwords.hide(word) + ", since " + reason.get() + ": " + remedy(word));
            }
        }
        return Optional.empty();
    }

    private Optional<String> relativePathProblem(String word, List<String> command) {
        boolean isInstalledProgram = word.equals(command.get(0)) && isOnPath(word);
        if (command.contains("cd") || isInstalledProgram || existsForService(word)) {
            return Optional.empty();
        }
        // A plain word such as "temp" is probably not meant as a path, even if a file of that name exists.
        boolean isFileHere = word.matches(".*[./].*") && new File(word).isFile();
        boolean isRelative = isFileHere || RELATIVE_PREFIXES.stream().anyMatch(word::startsWith);
        return isRelative && isForService() ? Optional.of("its working directory is /, not your current directory") : Optional.empty();
    }

    private boolean isOnPath(String word) {
        return !word.contains("/") && PROGRAM_DIRECTORIES.stream().anyMatch(directory -> existsForService(directory + "/" + word));
    }

    private boolean existsForService(String file) {
        return new File(root.toFile(), HOME.matcher(file).replaceFirst(ChangeOptions.OF_SERVICE + "/")).exists();
    }

    /** Returns whether the options are for the systemd service. A manually started peer runs in the user's own directory. */
    private boolean isForService() {
        return optionsFile.startsWith(SystemService.CONFIG) || service.reads(optionsFile);
    }

    /** Returns why the service cannot read the file, or empty. A missing or empty file passes, since the command may create it. */
    private Optional<String> absolutePathProblem(File file) {
        if (!file.isFile() || file.length() == 0 || !isForService()) {
            return Optional.empty();
        }
        if (file.getPath().matches("(/var)?/tmp/.*") && service.has("PrivateTmp", "yes")) {
            return Optional.of("it has its own private /tmp");
        }
        return service.cannotRead(file.getPath()) ? Optional.of("its user " + SystemService.USER + " has no permission to read the file")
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
