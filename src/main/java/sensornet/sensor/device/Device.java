package sensornet.sensor.device;

import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.sensor.source.Quantity;

/**
 * One device that measures, as the kernel shows it. Its place in sysfs has a number, and another device may have that
 * number after the next boot. So the other components serve to recognise the device.
 *
 * @param kind {@code iio} or {@code hwmon}
 * @param chip its {@code name}
 * @param label its {@code label}, or ""
 * @param model what its driver calls the hardware; mostly the same as {@code chip}, which some drivers set to the address
 * @param address the address of the hardware, such as {@code 1-0076} (bus and address), or ""
 * @param file which sensor of a chip with several ones this is, such as {@code temp1}; otherwise ""
 * @param part the name of that sensor, such as {@code Core 0}; otherwise ""
 * @param others quantities that are not recorded
 */
record Device(String kind, String chip, String model, String label, String address, String file, String part, Path dir,
              List<Channel> channels, List<String> others) {
    /** Stands for everything but the temperatures of a chip that has several. */
    static final String REST = "others";

    /**
     * One quantity of the device.
     *
     * @param quantity null for a further quantity
     * @param name the name of a further quantity; otherwise the word for the quantity
     * @param shift how many places the decimal point moves to the right from the kernel's unit to ours.
     *     {@link sensornet.sensor.source.HumidityUnit} decides about humidity
     * @param onRequest whether it is left out when a user asks for all devices of a kind without a name
     * @param read reads the value in the kernel's unit; it may block or fail like the device
     * @param isScaled whether a main quantity is the product of a raw value and a scale. Then the shift is certain also for
     *     humidity, and the result is rounded
     */
    record Channel(Quantity quantity, String name, int shift, boolean onRequest, Read read, boolean isScaled) {
        Channel(Quantity quantity, String name, int shift, boolean onRequest, Read read) {
            this(quantity, name, shift, onRequest, read, false);
        }

        /** @param isWhole whether the product is in degrees or percent */
        static Channel scaled(Quantity quantity, boolean isWhole, Read read) {
            return new Channel(quantity, quantity.word, isWhole ? 0 : of(quantity, read).shift, false, read, true);
        }


        static Channel of(Quantity quantity, Read read) {
            return new Channel(quantity, quantity.word, quantity == Quantity.PRESSURE ? 1 : -3, false, read);
        }

        boolean isFurther() {
            return quantity == null;
        }
    }

    /** Asks the device. */
    @FunctionalInterface
    interface Read {
        BigDecimal value() throws IOException;
    }

    /** Finds the devices of one kind. */
    interface Finder {

        /** See {@link Device#kind()}. */
        String kind();

        /** Every device that is there now. */
        List<Device> all();

        /** The devices in that directory, wherever it is; none if there are none. */
        List<Device> in(Path dir);
    }

    /** Whether the text after {@code iio:} or {@code hwmon:} selects this device; "" selects all. */
    boolean matches(String selector) {
        if (selector.isEmpty()) {
            return true;
        }
        if (isPath(selector)) {
            Path path = Path.of(selector).normalize();
            return path.equals(dir.normalize()) || !file.isEmpty() && path.equals(dir.resolve(file).normalize());
        }
        return names().anyMatch(name -> selector.equals(name) || !file.isEmpty()
                && (selector.equals(name + "/" + part) || selector.equals(name + "/" + file)));
    }

    /**
     * This device with only the channels that the selector asks for. A selector that names one temperature of a chip does
     * not ask for the chip's other quantities. An empty one does not ask for channels that are recorded
     * {@linkplain Channel#onRequest on request}. There may be no channels left.
     */
    Device asked(String selector) {
        boolean isPart = !file.isEmpty() && !file.equals(REST) && (selector.endsWith("/" + file) || selector.endsWith("/" + part));
        List<Channel> asked = new ArrayList<>();
        List<String> left = new ArrayList<>(others);
        for (Channel channel : channels) {
            if (isPart && channel.isFurther() || selector.isEmpty() && channel.onRequest) {
                left.add(channel.name);
            } else {
                asked.add(channel);
            }
        }
        return new Device(kind, chip, model, label, address, file, part, dir, List.copyOf(asked), List.copyOf(left));
    }

    /** This device with only those channels. */
    Device only(Predicate<Channel> wanted) {
        return new Device(kind, chip, model, label, address, file, part, dir, channels.stream().filter(wanted).toList(), others);
    }

    /** The shortest selector that selects only this one of the given devices. */
    String selector(List<Device> all) {
        Stream<String> whole = names();
        Stream<String> parts = file.isEmpty() ? Stream.of()
                : names().flatMap(n -> Stream.of(n + "/" + part, n + "/" + file));
        Stream<String> paths = file.isEmpty() ? Stream.of(dir.toString()) : Stream.of(dir.toString(), dir.resolve(file).toString());
        List<String> candidates = Stream.of(whole, parts, paths).flatMap(s -> s).toList();
        return candidates.stream().filter(c -> all.stream().filter(d -> d.matches(c)).count() == 1).findFirst()
                .orElse(candidates.get(candidates.size() - 1));
    }

    /** For people. */
    String shown() {
        return (label.isEmpty() ? chip : label + " (" + chip + ")") + (part.isEmpty() ? "" : " " + part)
                + (address.isEmpty() ? "" : " at " + address);
    }

    /**
     * Whether the selector is a path. There may also be a slash between a chip and a label. So a relative path must begin
     * with a dot, or its directory must exist.
     */
    static boolean isPath(String selector) {
        return selector.startsWith("/") || selector.startsWith("./") || selector.startsWith("../")
                || selector.matches("[^/]+/[^/]+/.*") && new File(selector).getAbsoluteFile().getParentFile().isDirectory();
    }

    private Stream<String> names() {
        return Stream.of(label, chip, address).filter(n -> !n.isEmpty()).distinct();
    }
}
