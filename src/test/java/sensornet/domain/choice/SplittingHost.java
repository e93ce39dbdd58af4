package sensornet.domain.choice;

import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import sensornet.monitor.catalog.CatalogDesk;
import sensornet.monitor.catalog.LiveCatalog;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;

/** One process of a host that splits ids. Hosts have started in alphabetical order, and each has a listener called {@link #LISTENER}. */
public record SplittingHost(FirstChoices choices, LiveCatalog catalog) implements Splits.Naming {
    public static final String LISTENER = "listener";

    public static SplittingHost start(Logbook logbook, LongSupplier clock, String... optionIds) {
        String self = logbook.roster().self();
        SplittingHost host = new SplittingHost(new FirstChoices(), LiveCatalog.following(logbook, stopped -> { }, null));
        host.choices.follow(logbook, () -> true);
        host.choices.splits().follow(logbook, host, Set.of(optionIds));
        host.choices.clashes().start(new HostClashes.Host(self, Set.of(LISTENER), other -> other.compareTo(self) < 0, clock));
        return host;
    }

    @Override
    public boolean isWanted(String sensor) {
        return !catalog.isHidden(sensor);
    }

    @Override
    public boolean isAvailable(String id) {
        return !catalog.isName(id);
    }

    @Override
    public List<Edit> join(String id, String original) {
        return new CatalogDesk(catalog.get(), Set.of(id, original)).name(id, catalog.name(original)).edits();
    }
}
