package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sensornet.cli.common.Opt;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.source.RecordedIds;
import sensornet.sensor.source.SensorIds;

/**
 * Writes the ids of programs and serial ports into their {@code --sensor} options. Such a source has no serial number, so without a written
 * id it is named by its place in the list, and another order would give it the id of another sensor.
 */
final class SourceIds {
    /**
     * The join line variable that lists hosts known to have several sensors. A reinstalled host would otherwise learn this from the group
     * only after it has started recording.
     */
    static final String HOSTS_WITH_SEVERAL = "HOSTS_WITH_SEVERAL";
    private static final String UNNAMED = "(?s)(?:exec|follow|serial):.*";
    /**
     * The maximum number of hosts in the join line, because terminals truncate long input. The shortest names are kept, because a long one
     * is more likely a radio sensor's id that was mistaken for HOST-N.
     */
    private static final int MAX_HOSTS = 30;

    private SourceIds() {
    }

    /** Returns the hosts that appear to have several sensors, separated by commas. For example, the id "lab-2" yields "lab". */
    static String hostsWithSeveral(HostOptions options) throws IOException {
        return !Files.isReadable(options.peerDir()) ? "" : new RecordedIds(options.peerDir()).list().stream()
                .filter(id -> id.matches(".+-[2-9]")).map(id -> id.substring(0, id.length() - 2)).distinct().sorted()
                .sorted(Comparator.comparingInt(String::length)).limit(MAX_HOSTS).collect(Collectors.joining(","));
    }

    /**
     * Returns a sensor's id on a host that previously had several sensors. When the id depends only on the order of the {@code --sensor}
     * options, the user is asked to confirm it.
     */
    static String ask(SensorSpec spec, HostOptions options, Prompter prompter) throws IOException {
        String source = spec.source() + ':' + spec.argument();
        List<String> values = new ArrayList<>(options.all(Opt.SENSOR));
        if (!source.matches(UNNAMED) || !values.contains(source)) {
            return spec.id();
        }
        prompter.say("Warning: " + options.peerId() + " has had several sensors, and " + Opt.SENSOR.show(source) + " gets the id "
                + spec.id() + " from the order of the --sensor options."
                + " A wrong id swaps two sensors, so give each sensor its old id with --sensor ID=SOURCE."
                + " 'sudo peer setup --print-config' on another host shows the ids with their names.");
        String id = prompter.ask("The id of " + Opt.SENSOR.show(source), spec.id(), answer -> {
            if (values.stream().anyMatch(value -> value.startsWith(answer + '='))) {
                throw new IllegalArgumentException("another sensor has that id: type this sensor's previous id");
            }
            if (!answer.matches(Pattern.quote(options.peerId()) + "(-\\d+)?")) {
                throw new IllegalArgumentException("type an id such as " + options.peerId()
                        + "-2; for any other id, use --sensor ID=SOURCE");
            }
            return SensorIds.check("sensor id", answer);
        });
        values.set(values.indexOf(source), id + '=' + source);
        options.set(Opt.SENSOR, values);
        return id;
    }

    /** @param isExplicit true to write position-based ids explicitly; false to omit them, so that they change with the host's name */
    static void write(HostOptions options, boolean isExplicit) {
        List<String> values = options.all(Opt.SENSOR);
        options.set(Opt.SENSOR, IntStream.range(0, values.size()).mapToObj(i -> {
            String id = options.idByPlace(i + 1) + '=';
            String source = values.get(i).substring(values.get(i).startsWith(id) ? id.length() : 0);
            if (!source.matches(UNNAMED)) {
                return values.get(i);
            }
            return isExplicit ? id + source : source;
        }).toList());
    }
}
