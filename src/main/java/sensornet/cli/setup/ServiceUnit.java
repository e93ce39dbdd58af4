package sensornet.cli.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sensornet.cli.common.ArgumentFile;
import sensornet.cli.common.UsageException;

/** A systemd unit, as its files and drop-ins define it. They are read directly, because {@code systemctl show} drops the quotes. */
public final class ServiceUnit {
    private static final List<String> DIRECTORIES = List.of("etc/systemd/system", "usr/lib/systemd/system");
    private static final Pattern PROGRAM = Pattern.compile(".*(/usr/bin/peer|/usr/share/sensornet/[\\w-]+\\.jar)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    private final Path root;
    private final String name;
    private final List<Path> files = new ArrayList<>();
    private final Map<String, List<String>> settings = new HashMap<>();

    /** @param name a full name, such as {@code sensornet-peer@attic.service} */
    public ServiceUnit(Path root, String name) throws IOException {
        this.root = root;
        this.name = name;
        List<Path> places = Stream.of(name, name.replaceFirst("@.*\\.", "@."))
                .flatMap(each -> DIRECTORIES.stream().map(directory -> root.resolve(directory).resolve(each))).toList();
        places.stream().filter(Files::isRegularFile).findFirst().ifPresent(files::add);
        Map<String, Path> dropIns = new TreeMap<>();
        for (Path place : places) {
            Path directory = Path.of(place + ".d");
            Stream.ofNullable(directory.toFile().list()).flatMap(Arrays::stream).filter(file -> file.endsWith(".conf"))
                    .forEach(file -> dropIns.putIfAbsent(file, directory.resolve(file)));
        }
        files.addAll(dropIns.values());
        for (Path file : files) {
            read(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        }
    }

    private void read(String text) {
        String instance = Matcher.quoteReplacement(name.replaceAll(".*@|\\.service$", ""));
        String joined = text.replaceAll("(?m)^\\h*[#;].*\\R?", "").replaceAll("\\\\\\R", " ");
        for (String line : joined.lines().filter(each -> each.contains("=")).toList()) {
            String[] parts = line.split("=", 2);
            List<String> values = settings.computeIfAbsent(parts[0].strip(), key -> new ArrayList<>());
            if (parts[1].isBlank()) {
                values.clear();
            } else {
                values.add(parts[1].strip().replaceAll("(?<!%)%i", instance).replace("%%", "%"));
            }
        }
    }

    private List<String> all(String setting) {
        return settings.getOrDefault(setting, List.of());
    }

    /** Returns whether the unit runs as the package's user, with no further groups that might let it read a file. */
    public boolean runsAsPackaged() {
        return all("User").equals(List.of(SystemService.USER)) && all("Group").isEmpty() && all("SupplementaryGroups").size() == 1;
    }

    /** Returns whether a path in the options may be valid only for the running unit. */
    public boolean hasOwnPaths() {
        return settings.keySet().stream().anyMatch(setting -> setting.equals("WorkingDirectory") || setting.contains("Credential"));
    }

    private List<Path> environmentFiles() {
        return all("EnvironmentFile").stream().map(file -> root.resolve(file.replaceFirst("^-?/", ""))).filter(Files::exists).toList();
    }

    /** Returns the files in which the owner may have set an option. */
    public List<Path> optionFiles() {
        return Stream.concat(environmentFiles().stream(), files.stream().filter(file -> file.startsWith(root.resolve("etc")))).toList();
    }

    public Map<String, String> variables() throws IOException, UsageException {
        Map<String, String> variables = new HashMap<>();
        for (String assignment : ArgumentFile.words(String.join(" ", all("Environment")), name)) {
            variables.put(assignment.replaceFirst("=.*", ""), assignment.replaceFirst("[^=]*=?", ""));
        }
        for (Path file : environmentFiles()) {
            variables.putAll(EnvFile.read(file).values());
        }
        return variables;
    }

    /**
     * Returns the arguments that the unit gives to the package's program, or empty if it runs another one. A variable that systemd sets at
     * startup, such as {@code STATE_DIRECTORY}, is replaced with its name.
     */
    public Optional<List<String>> arguments() throws IOException, UsageException {
        Map<String, String> variables = variables();
        List<String> words = new ArrayList<>();
        for (String word : ArgumentFile.words(all("ExecStart").isEmpty() ? "" : all("ExecStart").getLast(), name)) {
            if (word.matches("\\$\\w+")) {
                words.addAll(ArgumentFile.words(variables.getOrDefault(word.substring(1), ""), name));
            } else {
                words.add(VARIABLE.matcher(word)
                        .replaceAll(found -> Matcher.quoteReplacement(variables.getOrDefault(found.group(1), found.group(1)))));
            }
        }
        List<String> command = words.stream().dropWhile(PROGRAM.asMatchPredicate().negate()).toList();
        return command.isEmpty() ? Optional.empty() : Optional.of(command.subList(1, command.size()));
    }
}
