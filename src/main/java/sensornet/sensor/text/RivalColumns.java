package sensornet.sensor.text;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sensornet.domain.choice.ChosenTitle;
import sensornet.domain.quantity.ColumnMeaning;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.text.ColumnOffers.Offer;
import sensornet.sensor.text.ColumnOffers.Rank;
import sensornet.sensor.text.ColumnOffers.Reason;

/**
 * Tracks <em>rivals</em>: fields that could equally be the sensor's temperature. If a device sends "Box temp" and "Bed temp" in separate
 * lines, the first gets the main column before the second is known. The second is then stored in the logbook as a rival, and a rule about
 * the sensor's temperature monitors both.
 */
record RivalColumns(KeptColumns kept, Omissions omissions) {
    private static final int MAX_RIVALS = 32;

    void note(String id, ChosenTitle title, List<Offer> offers, List<NamedField> fields, FieldRules wanted) {
        Set<String> rivals = new TreeSet<>(title.rivals());
        rivals.removeIf(name -> isSettledByOption(name, wanted));
        for (Offer each : offers) {
            String column = each.name().equals(title.name()) ? null : columnAsRival(id, each, fields, wanted);
            if (column != null && rivals.size() < MAX_RIVALS && !rivals.contains(column)) {
                rivals.add(column);
                logRival(each, title);
            }
        }
        if (!title.rivals().equals(List.copyOf(rivals))) {
            kept.choose(id, title.column(), new ChosenTitle(title.column(), title.name(), title.unit(), true, List.copyOf(rivals)).fields(),
                    "rules about its temperature watch " + title.name() + rivals.stream().map(", "::concat).collect(Collectors.joining()));
        }
    }

    /** Returns the field's extra column if rules about the sensor's temperature should start to monitor that column too, or else null. */
    private String columnAsRival(String id, Offer offer, List<NamedField> fields, FieldRules wanted) {
        if (!offer.isFor(Quantity.TEMPERATURE) || offer.reason() != Reason.TITLE || offer.rank() == Rank.LETTER) {
            return null;
        }
        if (Quantities.unit(offer.field(), offer.unit(), fields) == null) {
            return null;
        }
        String column = offer.extraColumn(fields);
        if (!ColumnMeaning.of(column).isTemperature() || isSettledByOption(column, wanted)) {
            return null;
        }
        // Older releases did not apply a sensor's temperature rules to such extra columns. An existing column is skipped, so that an
        // upgrade does not change what is monitored.
        boolean isOld = kept.extraColumns(id).contains(column) || kept.has(id, wanted, offer.name());
        return isOld ? null : column;
    }

    private static boolean isSettledByOption(String column, FieldRules wanted) {
        return KeptColumns.isInOptions(wanted, column) || KeptColumns.isInOptions(wanted, column.replaceFirst("_c$", ""));
    }

    private void logRival(Offer rival, ChosenTitle title) {
        String advice = title.name().equals(title.column()) ? rival.name() + ":NAME ends that"
                : title.name() + ":temperature_" + title.unit().ending() + " chooses one";
        omissions.say(rival.field().asSent() + " has the same claim to temperature_c as " + title.name() + ", so rules watch both; map="
                + advice);
    }
}
