package sensornet.cli.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import sensornet.cli.common.Opt;
import sensornet.sensor.text.FieldOption;

/**
 * Adds {@code --sensor-option} values to a host's options. If a new {@code map} corrects an earlier mapping, the earlier one is removed,
 * because it could otherwise take precedence.
 */
record MapCorrections(HostOptions options, Prompter prompter) {
    /** Options that are given together never replace each other. */
    void add(List<String> given) {
        List<String> earlier = new ArrayList<>(options.all(Opt.SENSOR_OPTION));
        earlier.removeAll(given);
        List<String> kept = new ArrayList<>(options.all(Opt.SENSOR_OPTION));
        for (String old : earlier) {
            Optional<String> successor = find(given, old, this::replaces);
            if (successor.isPresent()) {
                kept.remove(old);
                prompter.say("Removing --sensor-option " + old + ", since " + successor.get() + " replaces it.");
            } else {
                find(given, old, this::mayCompete).ifPresent(rival -> warn(old, rival));
            }
        }
        options.set(Opt.SENSOR_OPTION, kept);
        options.add(Opt.SENSOR_OPTION, given);
    }

    private void warn(String old, String rival) {
        prompter.say("Warning: --sensor-option " + old + " is kept in addition to " + rival
                + ", because they may be meant for different devices."
                + " If a device sends both mapped fields, whichever comes first is used."
                + " To use only the new option, remove " + old + " from "
                + options.pathOf(Opt.SENSOR_OPTION.variable()) + " and restart the peer.");
    }

    private static Optional<String> find(List<String> given, String earlier, BiPredicate<FieldOption, FieldOption> relation) {
        return FieldOption.parse(earlier).flatMap(old -> given.stream()
                .filter(text -> FieldOption.parse(text).filter(next -> relation.test(next, old)).isPresent()).findFirst());
    }

    private boolean replaces(FieldOption next, FieldOption old) {
        return next.sensor().equals(old.sensor()) && (next.contradicts(old) || (next.competesWith(old) && !mayServeMany(old)));
    }

    private boolean mayCompete(FieldOption next, FieldOption old) {
        if (!next.competesWith(old)) {
            return false;
        }
        boolean isForAll = next.sensor().isEmpty() || old.sensor().isEmpty();
        return isForAll || next.sensor().equals(old.sensor()) || mayServeMany(next) != mayServeMany(old);
    }

    private boolean mayServeMany(FieldOption option) {
        return option.sensor().isEmpty() || options.sensors().stream().anyMatch(source -> source.id().equals(option.sensor()));
    }
}
