package sensornet.process.dashboard;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Five rooms with twelve sensors each. Fridge-3 is warming, Freezer-7 has a weak battery, and Bench-12 has stopped. */
final class SixtySensors {
    record Room(String place, String kind, double usual) {
    }

    static final List<Room> ROOMS = List.of(new Room("Pharmacy", "Fridge", 4.5), new Room("Room 2.14", "Freezer", -21),
            new Room("Basement", "ULT", -80), new Room("Cell culture", "Incubator", 37), new Room("Greenhouse", "Bench", 23));
    private static final int DAY = 24 * 60;

    private SixtySensors() {
    }

    /** A day of each, and enough of Bench-1 to suggest a rule. */
    static List<String> lines(Instant now) {
        List<String> lines = new ArrayList<>();
        for (int ago = 15 * DAY; ago >= 0; ago -= 15) {
            Instant time = now.truncatedTo(ChronoUnit.SECONDS).minus(ago, ChronoUnit.MINUTES);
            for (Room room : ROOMS) {
                for (int n = 1; n <= 12; n++) {
                    String id = room.kind() + "-" + n;
                    if ((ago > DAY && !id.equals("Bench-1")) || (ago < 180 && id.equals("Bench-12"))) {
                        continue;
                    }
                    double warming = id.equals("Fridge-3") ? Math.max(0, 0.06 * (120 - ago)) : 0;
                    double value = room.usual() + 0.5 * Math.sin(n + ago / (25.0 + 4 * n)) + 0.1 * (n % 5) + warming;
                    lines.add(String.format(Locale.ROOT, "DATA|%s|%s|%.1f|%s", id, time, value, otherFields(room, n, ago)));
                }
            }
        }
        return lines;
    }

    private static String otherFields(Room room, int n, int ago) {
        return switch (room.kind()) {
            case "Freezer" -> "||battery_ok=" + (n == 7 && ago < 60 ? 0 : 1);
            case "Fridge" -> "||battery_pct=" + (100 - 4 * n);
            case "Bench" -> 60 + n + "|";
            default -> "|";
        };
    }
}
