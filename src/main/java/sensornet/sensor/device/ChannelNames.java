package sensornet.sensor.device;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import sensornet.model.payload.QuantityNames;

/**
 * Names the further quantities of one device. A quantity with a label is named after it, so that the column says what it
 * holds. A name does not depend on the other channels, unless two have the same label. Not thread-safe.
 */
final class ChannelNames {
    private final Set<String> taken = new HashSet<>();

    /**
     * A name that no other channel has, or null if there is none.
     *
     * @param label may be ""
     * @param own what the kernel calls the channel
     * @param unit the end of the name, or "" if the quantity has no unit
     */
    String next(String label, String own, String unit) {
        String word = label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_").replaceAll("^_|_$", "");
        String labelled = word.isEmpty() ? "" : word + (unit.isEmpty() ? "_" + own : unit);
        return Stream.of(labelled, own + unit).filter(n -> QuantityNames.isName(n) && taken.add(n)).findFirst().orElse(null);
    }
}
