package sensornet.monitor.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import sensornet.base.text.MessageText;
import sensornet.domain.choice.ProbeIds;
import sensornet.domain.choice.ProbeState;
import sensornet.domain.choice.ProbeUse;
import sensornet.monitor.catalog.CatalogDesk.Decision;
import sensornet.monitor.catalog.ProbeOffers.Probe;
import sensornet.replication.logbook.Edit;

/**
 * Validates the owner's requests about wired probes, and turns them into logbook edits. It has no side effects. A repeated request gives no
 * edits, and an invalid one is rejected with an IllegalArgumentException that has a one-line message.
 */
public final class ProbeDesk {
    private final ProbeOffers offers;
    private final Catalog catalog;
    private final Predicate<String> isMonitored;
    private final String serial;
    private final ProbeUse use;

    /** @param isMonitored tests whether any rule selects a sensor id */
    public ProbeDesk(ProbeOffers offers, Predicate<String> isMonitored, String serial) {
        if (!ProbeIds.isSerial(serial)) {
            throw new IllegalArgumentException(quoted(serial) + " is not a probe's serial number: give one such as 28-0000075d1a01");
        }
        this.offers = offers;
        this.isMonitored = isMonitored;
        this.serial = serial;
        catalog = offers.catalog;
        use = ProbeUse.of(offers.logbook, serial);
    }

    /** @param asNew whether a known probe now measures something else, and so must not continue its earlier sensor */
    public Decision add(String host, boolean asNew) {
        if (use.isReadBy(host)) {
            return new Decision(added(host, use.id()), List.of());
        }
        Probe probe = requireOffer(host);
        String id = idForAdding(probe, asNew);
        List<Edit> edits = new ArrayList<>(unhide(id));
        edits.add(new ProbeUse(serial, ProbeState.ADDED, use.state(), host, id, "").edit(added(host, id)));
        String text = added(host, id) + leftBehind(probe, id);
        if (catalog.isRetired(id) || catalog.isStopped(id)) {
            text += "\nWarning: " + catalog.name(id) + " is retired or no longer recorded, so this probe raises no alarm."
                    + " Restore it in the list below the tiles.";
        }
        return new Decision(text, edits);
    }

    private String idForAdding(Probe probe, boolean asNew) {
        // The readings from before an undo are those of the workbench, or of the wrong appliance.
        boolean startsAfresh = asNew || use.wasTakenBack() || probe.id().isEmpty();
        return startsAfresh ? unclaimedId(probe) : probe.id();
    }

    private String added(String host, String id) {
        return "Added the probe " + serial + " on " + host + (catalog.names().containsKey(id) ? " to " + catalog.name(id) : "");
    }

    /** Gives the new probe its own id, so that it does not inherit the calibration, and the old name, so that the rules apply. */
    public Decision replace(String host, String oldId) {
        String name = catalog.name(oldId);
        String summary = "Replaced the probe of " + name + " with " + serial + " on " + host;
        String text = summary + ". The old probe's calibration does not carry over.";
        if (use.isReadBy(host) && use.replaces().equals(oldId) && !oldId.isEmpty()) {
            return new Decision(text, List.of());
        }
        Probe probe = requireOffer(host);
        if (oldId.equals(probe.id()) || offers.replaceable().stream().noneMatch(old -> old.id().equals(oldId))) {
            throw new IllegalArgumentException(quoted(name) + " has no silent wired probe to replace: choose another sensor");
        }
        String id = unclaimedId(probe);
        // The name comes before the entry, so that a crash in between leaves the probe on offer and the request can be repeated.
        List<Edit> edits = new ArrayList<>(unhide(id));
        edits.addAll(new CatalogDesk(catalog, Set.of(id, oldId)).name(id, name).edits());
        edits.add(new ProbeUse(serial, ProbeState.ADDED, use.state(), host, id, oldId).edit(summary));
        offers.useOf(oldId).ifPresent(old -> edits.add(old.with(ProbeState.REPLACED).edit(summary)));
        return new Decision(text + leftBehind(probe, id), edits);
    }

    /** Undoes {@link #add} or {@link #replace}. A probe that belongs to no sensor afterwards is offered as new again. */
    public Decision takeBack() {
        // A rule for * monitors a probe as soon as it is added, so being monitored does not show that the owner has used it.
        boolean wasNew = isUnnamed(use.id()) && use.before() != ProbeState.ADDED;
        if (use.state() != ProbeState.ADDED || (use.replaces().isEmpty() && !wasNew)) {
            return remove();
        }
        String summary = removed();
        CatalogDesk names = new CatalogDesk(catalog, Set.of(use.id()));
        List<Edit> edits = new ArrayList<>();
        offers.useOf(use.replaces()).filter(old -> old.state() == ProbeState.REPLACED)
                .ifPresent(old -> edits.add(old.undone().edit(summary)));
        edits.add(use.with(ProbeState.NEW).edit(summary));
        edits.addAll(names.removeName(use.id()).edits());
        // Hide the id, or its few readings would stay on the dashboard as a silent sensor.
        edits.addAll(new CatalogDesk(Catalog.EMPTY, Set.of(use.id())).hide(use.id(), false).edits());
        String effect = use.replaces().isEmpty() ? ""
                : " Repair or replace its earlier probe. A silence alarm that has ended returns within ten minutes.";
        return new Decision(summary + noLongerRead(use.id(), effect), edits);
    }

    public Decision remove() {
        if (use.state() == ProbeState.ADDED) {
            return new Decision(removed() + noLongerRead(use.id()), List.of(use.with(ProbeState.REMOVED).edit(removed())));
        }
        if (use.state() == ProbeState.REMOVED || use.state() == ProbeState.NEW) {
            return new Decision(removed(), List.of());
        }
        throw new IllegalArgumentException("the probe " + serial + " is not among the added probes: if an option reads it, remove it with"
                + " sudo peer setup");
    }

    private String removed() {
        return "Removed the probe " + serial + " from " + catalog.names().getOrDefault(use.id(), use.host());
    }

    public Decision ignore(String host) {
        String summary = "Ignored the probe " + serial + " on " + host;
        ProbeState state = requireOffer(host).state();
        if (use.state() == ProbeState.REPLACED) {
            return new Decision(summary, use.isDismissed() ? List.of() : List.of(use.dismissed(true).edit(summary)));
        }
        if (!Set.of(ProbeState.NEW, ProbeState.MOVED, ProbeState.REPLACED).contains(state)) {
            return new Decision(summary, List.of());
        }
        String warning = use.state() == ProbeState.ADDED ? noLongerRead(use.id()) : "";
        return new Decision(summary + warning, List.of(use.with(ProbeState.IGNORED).edit(summary)));
    }

    /** Undoes {@link #remove} or {@link #ignore}, if the probe still has that state. */
    public Decision restore(ProbeState state) {
        String summary = "The probe " + serial + " is no longer " + state.word();
        if (state == ProbeState.IGNORED && use.isDismissed()) {
            return new Decision(summary, List.of(use.dismissed(false).edit(summary)));
        }
        return new Decision(summary, use.state() == state ? List.of(use.undone().edit(summary)) : List.of());
    }

    private Probe requireOffer(String host) {
        return offers.offered().stream().filter(probe -> probe.serial().equals(serial) && probe.host().equals(host)).findAny()
                .orElseThrow(() -> new IllegalArgumentException("the probe " + serial + " is not on offer on " + quoted(host)
                        + ", since it is already in use or not connected: see the list under Add a sensor"));
    }

    /** Returns an id that has no readings, since the sensor's rules and report would cover whatever the probe has measured before. */
    private String unclaimedId(Probe probe) {
        String id = ProbeIds.spareId(probe.host(), serial);
        for (int n = 2; offers.claims.isTaken(id); n++) {
            id = ProbeIds.spareId(probe.host(), serial + "-" + n);
        }
        return id;
    }

    /** Returns whether the id was made up for this probe, and the owner has done nothing with it since. */
    private boolean isAnonymous(String id) {
        return isUnnamed(id) && !isMonitored.test(id);
    }

    private boolean isUnnamed(String id) {
        return id.contains(serial) && !catalog.names().containsKey(id) && !catalog.isRetired(id);
    }

    /** Returns the edit that shows an id again after {@link #takeBack} has hidden it. */
    private List<Edit> unhide(String id) {
        boolean wasTakenBack = isAnonymous(id) && offers.logbook.get(Hiding.KIND, id).isPresent();
        return wasTakenBack ? List.of(Edit.remove(Hiding.KIND, id)) : List.of();
    }

    /** Returns a warning if the probe leaves a sensor that still depends on it. */
    private String leftBehind(Probe probe, String newId) {
        return probe.state() == ProbeState.MOVED && !newId.equals(probe.id()) ? noLongerRead(probe.id()) : "";
    }

    /** Returns the warning that guarantee A10 requires. {@code Coverage} compares only rules, and so does not notice this loss. */
    private String noLongerRead(String id, String effect) {
        return isMonitored.test(id) ? "\nWarning: this probe no longer measures " + catalog.name(id) + "." + effect : "";
    }

    private String noLongerRead(String id) {
        return noLongerRead(id, " Its rules stay, and will raise a silence alarm unless you add a probe or retire the sensor.");
    }

    private static String quoted(String typed) {
        return "'" + MessageText.line(typed, CatalogDesk.MAX_NAME) + "'";
    }
}
