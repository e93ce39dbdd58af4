package sensornet.sensor.text;

import java.math.BigDecimal;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sensornet.base.BoundedMap;
import sensornet.internal.choice.ChosenTitle;
import sensornet.internal.quantity.StateWords;
import sensornet.internal.quantity.TitleMeaning;
import sensornet.internal.quantity.TitleWords;
import sensornet.internal.quantity.UnitOfMeasure;
import sensornet.payload.Numbers;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.source.FieldRules;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.source.Range;
import sensornet.sensor.text.ColumnOffers.Offer;
import sensornet.sensor.text.ColumnOffers.Rank;
import sensornet.sensor.text.ColumnOffers.Reason;

/**
 * Chooses which fields of an input line fill the sensor's three main columns: temperature, humidity and pressure. A field may qualify by a
 * well-known name such as {@code temp}, or by a <em>title</em>: a freely worded name such as {@code Box temp}, which {@link FieldTitles}
 * interprets.
 *
 * <p>Fields come and go as the probes of a device are plugged in or fail, and a column must not pass from one probe to another. So this
 * class remembers which field it chose. A choice by title is also written to the logbook, so that every peer of the group uses the same
 * field, even after a restart. As a rule, a field that already has an extra column in the sensor's CSV file stays in that column. Not
 * thread-safe.
 */
final class MainColumns {
    private static final int MOST_REMEMBERED = 9000;
    /** By quantity: what a value must be in if only its title speaks for it. The pressure is that of air. */
    private static final List<Range> LIKELY = List.of(Ranges.PROGRAM.temperature(), Range.of("0", "105"), Range.of("300", "1200"));
    /** Stands for a column that no field may take by its title alone. */
    private static final Chosen NO_TITLE = new Chosen("", Reason.TITLE);

    /** The field that has a main column. */
    private record Chosen(String name, Reason reason) {
        boolean isTitle() {
            return reason == Reason.TITLE && !name.isEmpty();
        }
    }

    /** One main column of one sensor. */
    private record Slot(String sensor, Quantity quantity) {
    }

    private final KeptColumns kept;
    private final Omissions omissions;
    private final ColumnOffers candidates;
    private final SetPoints setPoints;
    private final RivalColumns rivalColumns;
    private final Function<String, List<List<NamedField>>> otherLines;
    private final Map<Slot, Chosen> chosen = BoundedMap.of(MOST_REMEMBERED);
    /** The last value of each column, or the title that leaves it open. A field with the same claim may come in a line of its own. */
    private final Map<Slot, Offer> last = BoundedMap.of(MOST_REMEMBERED);

    /** @param otherLines for a sensor, its fields in each line of the present request */
    MainColumns(KeptColumns kept, Omissions omissions, MappedColumns mapped, Function<String, List<List<NamedField>>> otherLines) {
        this.otherLines = otherLines;
        this.kept = kept;
        this.omissions = omissions;
        this.rivalColumns = new RivalColumns(kept, omissions);
        this.setPoints = new SetPoints(kept, mapped, (id, quantity) -> last.containsKey(new Slot(id, quantity)));
        this.candidates = new ColumnOffers(kept, omissions, id -> chosen.containsKey(new Slot(id, Quantity.TEMPERATURE)), mapped,
                setPoints);
    }

    /** The chosen fields, with the unit that the name of each says. */
    Map<NamedField, Unit> choose(String id, List<NamedField> fields, FieldRules wanted) {
        Map<NamedField, Unit> main = new IdentityHashMap<>(Quantity.values().length);
        ColumnOffers.Offers all = candidates.of(id, fields, wanted);
        List<Offer> offers = all.open();
        for (Quantity quantity : Quantity.values()) {
            Slot slot = new Slot(id, quantity);
            Offer best = fill(slot, offers, fields, wanted);
            if (best != null) {
                main.put(best.field(), best.unit());
                setPoints.noteFilled(id, best, wanted);
            } else {
                all.setPoints().stream().filter(each -> each.isFor(quantity)).findFirst()
                        .ifPresent(each -> setPoints.noteAlone(id, each, fields, wanted));
            }
            if (best != null && Numbers.isNumber(best.field().text())) {
                last.put(slot, best);
            }
            offers.stream().filter(each -> isOpen(slot, each, fields)).forEach(each -> last.putIfAbsent(slot, each));
            Offer holder = best == null ? last.get(slot) : best;
            if (holder != null && !holder.isMapped(wanted)) {
                doubt(slot, holder, offers, fields);
            }
        }
        if (offers.stream().anyMatch(each -> each.reason() == Reason.TITLE) || !wanted.equals(FieldRules.NONE)) {
            noteRivals(id, offers, fields, wanted);
        }
        return main;
    }

    /** Gives the column to the best field that may take it, and remembers that. Null if it stays empty in this line. */
    private Offer fill(Slot slot, List<Offer> offers, List<NamedField> fields, FieldRules wanted) {
        Chosen before = holder(slot, offers, wanted);
        Offer best = null;
        for (Offer each : offers) {
            if (each.isFor(slot.quantity) && each.beats(best) && mayTake(slot, each, before, offers)) {
                best = each;
            }
        }
        if (best == null) {
            return null;
        }
        boolean isNew = before == null || !before.name.equals(best.name());
        if (best.reason() == Reason.TITLE) {
            return fillByTitle(slot, best, isNew, offers, fields, wanted);
        }
        boolean mayEndTitle = before == null ? !wanted.names().isEmpty() : before.isTitle(); // after a start, a new map may do so
        if (mayEndTitle) {
            settleTitle(slot, best, wanted);
        }
        if (best.reason() == Reason.NAME) {
            closeToTitles(slot, before);
        } else if (isNew) {
            rememberInner(slot, best);
        }
        return best;
    }

    /** Updates the stored title, since a mapped field or a plain name fills the column. A measured field may still return. */
    private void settleTitle(Slot slot, Offer best, FieldRules wanted) {
        if (best.isMapped(wanted) && title(slot).filter(stored -> stored.name().equals(best.field().sentName())).isPresent()) {
            confirm(slot, best);
        } else if (best.isMapped(wanted) || measured(slot, wanted).isEmpty()) {
            displace(slot, slot.quantity == Quantity.TEMPERATURE && wanted.names().isEmpty());
        }
    }

    /** The user has given the column to the title that had it. That ends its rivals, but rules under its own name must go on. */
    private void confirm(Slot slot, Offer best) {
        ChosenTitle stored = title(slot).orElseThrow();
        UnitOfMeasure unit = best.unit().said() ? best.unit().measure() : stored.unit();
        ChosenTitle confirmed = new ChosenTitle(stored.column(), stored.name(), unit, false, List.of());
        if (!confirmed.equals(stored)) {
            kept.choose(slot.sensor, stored.column(), confirmed.fields(), "map confirms " + stored.name() + " in " + unit.symbol());
        }
    }

    /** The field that had the column so far, by this host's memory or else by the logbook; or null. */
    private Chosen holder(Slot slot, List<Offer> offers, FieldRules wanted) {
        String measured = measured(slot, wanted);
        if (offers.stream().anyMatch(each -> each.name().equals(measured))) {
            chosen.remove(slot); // The measured field takes the column back from a substitute.
        }
        Chosen known = chosen.get(slot);
        if (known == null && offers.stream().anyMatch(each -> each.isFor(slot.quantity) && each.reason() == Reason.TITLE)) {
            known = title(slot).filter(title -> !KeptColumns.isInOptions(wanted, title.name()))
                    .map(title -> new Chosen(title.name(), Reason.TITLE)).orElse(null);
        }
        return known == null ? probe(slot, offers, wanted) : known;
    }

    private String measured(Slot slot, FieldRules wanted) {
        return setPoints.measuredField(slot.sensor, slot.quantity, wanted);
    }

    /** After a plain name, no title gets the column. A probe in an inner object keeps its claim for lines without that name. */
    private void closeToTitles(Slot slot, Chosen before) {
        if (before == null || (before.reason != Reason.INNER_NAME && !before.name.isEmpty())) {
            chosen.put(slot, NO_TITLE);
        }
    }

    private void rememberInner(Slot slot, Offer best) {
        chosen.put(slot, new Chosen(best.name(), best.reason()));
        sayChosen(best);
        if (best.reason() == Reason.INNER_NAME && !NumberedProbes.known(kept, slot.sensor).isEmpty()) {
            kept.choose(slot.sensor, slot.quantity.word, Map.of("probe", best.name()), best.name() + " is " + slot.quantity.column);
        }
    }

    /** The one of several probes that had the column before this start; or null. It keeps it also when it is dead. */
    private Chosen probe(Slot slot, List<Offer> offers, FieldRules wanted) {
        long inner = offers.stream().filter(each -> each.isFor(slot.quantity) && each.reason() == Reason.INNER_NAME).count();
        String name = inner > 1 || (inner == 1 && NumberedProbes.known(kept, slot.sensor).size() > 1)
                ? kept.choice(slot.sensor, slot.quantity.word).get("probe") : null;
        return name == null || wanted.names().containsKey(name) ? null : new Chosen(name, Reason.INNER_NAME);
    }

    /**
     * A field with a plain name has taken the column of a title.
     *
     * @param keepsRules whether rules go on watching the titles, as rivals
     */
    private void displace(Slot slot, boolean keepsRules) {
        String column = slot.quantity.column;
        Map<String, String> left = title(slot).filter(title -> keepsRules)
                .map(title -> new ChosenTitle(column, column, UnitOfMeasure.CELSIUS, true, title.rivals()).fields()).orElse(Map.of());
        if (left.isEmpty() || !title(slot).orElseThrow().name().equals(column)) {
            kept.choose(slot.sensor, column, left, column + " has a field of its own name");
        }
    }

    private Offer fillByTitle(Slot slot, Offer best, boolean isNew, List<Offer> offers, List<NamedField> fields, FieldRules wanted) {
        boolean isOpen = best.mayBeLimit() || isOpen(slot, best, fields);
        if (isNew && (isOpen || hasEqual(slot, best, offers, wanted) || !isLikely(best, fields))) {
            chosen.put(slot, NO_TITLE);
            return null;
        }
        // A pressure in bar or psi may be that of a pipe, which only passes through the pressure of air. So each value is checked.
        boolean mayBeOfPipe = slot.quantity == Quantity.PRESSURE && !best.unit().isOurs();
        if (mayBeOfPipe && !isLikely(best, fields)) {
            return null;
        }
        if (isNew || !chosen.containsKey(slot)) {
            chosen.put(slot, new Chosen(best.name(), Reason.TITLE));
            sayChosen(best);
        }
        Unit unit = Objects.requireNonNullElse(Quantities.unit(best.field(), best.unit(), fields), best.unit());
        if (isNew) {
            rememberTitle(slot, best, unit, List.of());
            return best;
        }
        return title(slot).filter(stored -> hasOtherGuess(stored, best)).map(stored -> keepUnit(slot, stored, best, unit)).orElse(best);
    }

    private void rememberTitle(Slot slot, Offer best, Unit unit, List<String> rivals) {
        ChosenTitle title = new ChosenTitle(slot.quantity.column, best.name(), unit.sent(best.field().text()), best.rank() == Rank.PLACED,
                rivals);
        kept.choose(slot.sensor, title.column(), title.fields(), best.name() + " is recorded as " + title.column());
    }

    /** Whether the name is read in another scale than the stored one. If it has no letter for either, that one came beside the value. */
    private static boolean hasOtherGuess(ChosenTitle stored, Offer offer) {
        if (!offer.isFor(Quantity.TEMPERATURE) || stored.unit() == offer.unit().measure()) {
            return false;
        }
        return offer.unit().said() || TitleWords.of(offer.field().field().path()).contains(stored.unit().ending());
    }

    /** @param today the unit that a new sensor would get, by the name or by a field beside it */
    private Offer keepUnit(Slot slot, ChosenTitle stored, Offer best, Unit today) {
        boolean isStated = !today.equals(best.unit()) || TitleMeaning.spellsScale(best.field().field().name());
        if (isStated) {
            if (today.measure() != stored.unit()) {
                rememberTitle(slot, best, today, stored.rivals()); // Rules under the field's own name convert with the stored unit.
            }
            return best;
        }
        Offer before = new Offer(best.field(), new Unit(slot.quantity, true, stored.unit()), best.reason(), best.rank());
        doubtScale(slot, true, before, today);
        return before;
    }

    private void doubtScale(Slot slot, boolean isRecorded, Offer first, Unit other) {
        String text = first.field().text().replace(',', '.');
        String map = first.name() + ":temperature_";
        if (Numbers.isNumber(text)) {
            kept.doubt(slot.sensor, isRecorded, first.field().asSent() + " as " + first.unit().convert(text) + " \u00b0C",
                    other.convert(text) + " \u00b0C", map + first.unit().measure().ending(), map + other.measure().ending(), List.of());
        }
    }

    /** Whether the column stays empty until the owner says how that title is to be read. */
    private boolean isOpen(Slot slot, Offer offer, List<NamedField> fields) {
        return offer.isFor(slot.quantity) && (offer.mayBeLimit() || offer.mayBeFahrenheit(fields))
                && !kept.hasMain(slot.sensor, slot.quantity);
    }

    /** Asks the owner where another field or unit may be the right one. A further humidity or pressure is just another one. */
    private void doubt(Slot slot, Offer holder, List<Offer> offers, List<NamedField> fields) {
        boolean isRecorded = !isOpen(slot, holder, fields);
        for (Offer each : offers) {
            boolean isHolder = each.name().equals(holder.name());
            boolean hasClaim = each.isTitleOfTemperature() && each.isFor(slot.quantity) && !holder.beats(each) && !each.isTwinOf(holder);
            boolean isUnsettled = hasClaim && !isHolder && isUnsettled(slot, holder, each);
            if (isUnsettled || holder.isSetPointOf(each)) {
                kept.doubt(slot.sensor, isRecorded, holder.field().asSent() + " as its " + slot.quantity.word, each.field().asSent(),
                        holder.map(), each.map(), List.of(isRecorded ? slot.quantity.column : holder.name(), each.name()));
            } else if (isHolder && !holder.unit().said() && each.mayBeFahrenheit(fields)) {
                doubtScale(slot, isRecorded, each, Unit.of(Quantity.TEMPERATURE, "f"));
            }
        }
    }

    /** Whether one of the two may be a limit, or the file has the other as an extra field that rules do not watch as a rival. */
    private boolean isUnsettled(Slot slot, Offer holder, Offer other) {
        List<String> rivals = title(slot).map(ChosenTitle::rivals).orElse(List.of());
        boolean isPassedOver = kept.inFile(slot.sensor).contains(other.name()) && !rivals.contains(other.name());
        return holder.mayBeLimit() ? !other.mayBeLimit() : other.mayBeLimit() || isPassedOver;
    }

    private void sayChosen(Offer offer) {
        omissions.sayOnce(offer.name() + " chosen", () -> offer.field().asSent() + " is recorded as " + offer.unit().quantity().column
                + "; map=" + offer.name() + ":NAME gives it a column of its own");
    }

    private Optional<ChosenTitle> title(Slot slot) {
        return kept.title(slot.sensor, slot.quantity);
    }

    private void noteRivals(String id, List<Offer> offers, List<NamedField> fields, FieldRules wanted) {
        Slot slot = new Slot(id, Quantity.TEMPERATURE);
        Chosen main = chosen.get(slot);
        boolean hasTitle = main != null && main.isTitle();
        if (!hasTitle && offers.stream().noneMatch(each -> each.reason() == Reason.TITLE)) {
            return;
        }
        boolean hasLostColumn = main != null && !hasTitle && measured(slot, wanted).isEmpty();
        if (hasLostColumn && title(slot).filter(old -> !KeptColumns.isInOptions(wanted, old.name())).isPresent()) {
            displace(slot, true); // the plain name was the first after a start, when nothing had asked the logbook
        }
        title(slot).filter(ChosenTitle::hasPlace).ifPresent(title -> rivalColumns.note(id, title, offers, fields, wanted));
    }

    private boolean mayTake(Slot slot, Offer offer, Chosen before, List<Offer> offers) {
        if (offer.reason() == Reason.NAME || (before != null && before.name.equals(offer.name()))) {
            return true;
        }
        if (before != null && before.reason.compareTo(offer.reason()) >= 0) {
            return false;
        }
        Set<String> file = kept.inFile(slot.sensor);
        Predicate<Offer> hasColumn = each -> file.contains(each.name()) || file.contains(each.name() + "_c");
        if (!hasColumn.test(offer)) {
            return true;
        }
        if (offer.reason() == Reason.TITLE) {
            return false;
        }
        // Earlier releases chose anew at each start, so that every probe may have a column. One of them has to go on.
        List<Offer> rivals = offers.stream().filter(each -> each.isFor(slot.quantity)).toList();
        return rivals.stream().allMatch(hasColumn)
                && rivals.stream().anyMatch(each -> !each.field().field().object().equals(offer.field().field().object()));
    }

    /** Whether another field has as good a claim, so that neither gets the column. The same value in a second unit is no such field. */
    private boolean hasEqual(Slot slot, Offer best, List<Offer> offers, FieldRules wanted) {
        Stream<Offer> elsewhere = otherLines.apply(slot.sensor).stream()
                .flatMap(line -> candidates.of(slot.sensor, line, wanted).open().stream())
                .filter(each -> !each.name().equals(best.name()));
        return Stream.concat(offers.stream(), elsewhere)
                .filter(each -> !each.equals(best) && each.isFor(slot.quantity) && !best.beats(each) && !hasLost(slot, each))
                .anyMatch(each -> !each.isTwinOf(best) && !each.isSetPointOf(best));
    }

    /** Whether the sensor's file has the field in a column of its own, beside a main column that another field fills. */
    private boolean hasLost(Slot slot, Offer offer) {
        return kept.inFile(slot.sensor).contains(offer.name()) && kept.hasMain(slot.sensor, slot.quantity);
    }

    private static boolean isLikely(Offer best, List<NamedField> fields) {
        String text = best.field().text();
        if (!Numbers.isNumber(text)) {
            return StateWords.parse(text, "").isEmpty(); // a probe that fails now is still the one
        }
        Unit unit = Quantities.unit(best.field(), best.unit(), fields);
        String value = unit == null || Math.abs(Double.parseDouble(text)) > 1e9 ? null : unit.convert(text);
        return value != null && LIKELY.get(unit.quantity().ordinal()).holds(BigDecimal.valueOf(Double.parseDouble(value)));
    }
}
