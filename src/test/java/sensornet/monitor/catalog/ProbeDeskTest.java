package sensornet.monitor.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sensornet.domain.choice.ConnectedProbes;
import sensornet.domain.choice.FirstChoices;
import sensornet.domain.choice.OwnProbes;
import sensornet.domain.choice.ProbeClaim;
import sensornet.domain.choice.ProbeState;
import sensornet.domain.choice.ProbeUse;
import sensornet.domain.choice.SensorOrigins;
import sensornet.monitor.query.Pace;
import sensornet.monitor.query.SensorTable;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.Logbook;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.logbook.MemoryLogbooks;

/** The group begins with the monitored sensor Freezer, whose probe an option of the host a reads under the id a. */
class ProbeDeskTest {
    private static final String OLD = "28-0000075d1a01";
    private static final String NEW = "28-0000075d1a02";
    private static final String NEW_ID = "b-" + NEW;

    private long now = System.currentTimeMillis();
    private final MemoryLogbooks logbooks = new MemoryLogbooks(() -> now);
    private final Logbook logbook = logbooks.host("a");
    private final Map<String, SensorTable.Last> values = new HashMap<>();

    @BeforeEach
    void startGroup() {
        logbooks.host("b");
        logbooks.view("a", "b");
        logbooks.settle();
        read("a", OLD, "a");
        apply(new CatalogDesk(Catalog.EMPTY, Set.of("a")).name("a", "Freezer"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "w1_slave_temp", "/sys/class/hwmon/hwmon0", NEW + "/temp1", NEW + "\n"})
    void invalidSerialNumberIsRefusedWithAOneLineMessage(String text) {
        assertEquals(1, assertThrows(IllegalArgumentException.class, () -> desk(text)).getMessage().lines().count());
    }

    @Test
    void repeatingAnAddReplaceRemoveIgnoreOrUndoRequestWritesNoLogbookEvent() {
        connect("b", NEW);
        waitAMinute();
        List<Function<ProbeDesk, CatalogDesk.Decision>> requests = List.of(desk -> desk.ignore("b"),
                desk -> desk.restore(ProbeState.IGNORED), desk -> desk.add("b", true), ProbeDesk::takeBack,
                desk -> desk.replace("b", "a"), ProbeDesk::remove, desk -> desk.restore(ProbeState.REMOVED), ProbeDesk::takeBack);
        for (Function<ProbeDesk, CatalogDesk.Decision> request : requests) {
            CatalogDesk.Decision first = request.apply(desk(NEW));
            apply(first);
            assertNotEquals(List.of(), first.edits(), first.text());
            assertEquals(List.of(), request.apply(desk(NEW)).edits(), first.text());
        }
    }

    @Test
    void probeMovedToANewHostCanBeAddedOnlyAfterItGoesSilentOnTheOldHost() {
        connect("b", OLD);
        assertEquals(List.of(), offered());
        assertThrows(IllegalArgumentException.class, () -> desk(OLD).add("b", false));
        waitAMinute();
        assertEquals(List.of(ProbeState.MOVED), offered());
        apply(desk(OLD).add("b", false));
        assertEquals("a", ProbeUse.of(logbook, OLD).id());
    }

    @Test
    void probeThatTwoPeersSeeIsNoLongerListedAsNewAfterOnePeerAddsIt() {
        connect("a", NEW);
        connect("b", NEW);
        apply(desk(NEW).add("b", false));
        assertEquals(List.of(), offered());
        read("b", NEW, NEW_ID);
        assertEquals(List.of(), offered());
    }

    @Test
    void probeMovedToAnotherApplianceGetsANewIdAndItsFormerSensorCanGetAReplacement() {
        connect("b", OLD);
        waitAMinute();
        assertWarnsAboutFreezer(apply(desk(OLD).add("b", true)));
        assertEquals("b-" + OLD, ProbeUse.of(logbook, OLD).id());
        read("b", OLD, "b-" + OLD);
        connect("a", NEW);
        apply(desk(NEW).replace("a", "a"));
        assertTrue(ProbeUse.of(logbook, OLD).isReadBy("b"), "the probe in the other appliance is still read");
    }

    @Test
    void undoingAReplacementRestoresTheOldProbeAndOffersTheNewOneAgain() {
        connect("b", OLD, NEW);
        waitAMinute();
        apply(desk(OLD).add("b", false));
        apply(desk(NEW).replace("b", "a"));
        assertEquals(List.of(ProbeState.REPLACED), offered());
        assertEquals(List.of(), offers().replaceable());
        read("b", NEW, NEW_ID);

        assertWarnsAboutFreezer(apply(desk(NEW).takeBack()));
        assertTrue(ProbeUse.of(logbook, OLD).isReadBy("b"));
        assertEquals(List.of(ProbeState.NEW), offered());
        assertEquals(List.of("a"), Catalog.of(logbook).ids("a"));
        assertTrue(Catalog.of(logbook).isHidden(NEW_ID));
    }

    @Test
    void ignoredReplacedProbeStaysReplacedAndIsReadAgainAfterTheReplacementIsUndone() {
        connect("b", OLD, NEW);
        waitAMinute();
        apply(desk(OLD).add("b", false));
        apply(desk(NEW).replace("b", "a"));
        apply(desk(OLD).ignore("b"));
        assertTrue(ProbeUse.of(logbook, OLD).isDismissed());
        assertEquals(List.of(), desk(OLD).ignore("b").edits());
        assertEquals(List.of(ProbeState.REPLACED), offered());

        apply(desk(NEW).takeBack());
        assertTrue(ProbeUse.of(logbook, OLD).isReadBy("b"));
        assertFalse(ProbeUse.hasSuccessor(logbook, "a"));
        apply(desk(NEW).replace("b", "a"));
        assertFalse(ProbeUse.of(logbook, OLD).isDismissed(), "a new replacement shows the tile again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replace", "add", "add as new"})
    void spareOfAnUndoneReplacementDoesNotBringTheFreezersReadingsToAnotherSensor(String request) {
        read("a", "28-0000075d1a03", "fridge");
        connect("b", NEW);
        waitAMinute();
        apply(desk(NEW).replace("b", "a"));
        read("b", NEW, NEW_ID);
        apply(desk(NEW).takeBack());
        apply(request.equals("replace") ? desk(NEW).replace("b", "fridge") : desk(NEW).add("b", request.equals("add as new")));
        assertEquals(NEW_ID + "-2", ProbeUse.of(logbook, NEW).id());
        assertTrue(Catalog.of(logbook).isHidden(NEW_ID));
    }

    @Test
    void spareOfAnUndoneAdditionDoesNotBringItsReadingsToTheSensorThatItRepairs() {
        connect("b", NEW);
        apply(desk(NEW).add("b", true));
        read("b", NEW, NEW_ID);
        apply(desk(NEW).takeBack());
        waitAMinute();
        apply(desk(NEW).replace("b", "a"));
        assertEquals(List.of("a", NEW_ID + "-2"), Catalog.of(logbook).ids("a"));
    }

    @Test
    void firstProbeStillHasASuccessorAfterThatWasReplacedInTurn() {
        String third = "28-0000075d1a03";
        connect("b", NEW, third);
        waitAMinute();
        apply(desk(NEW).replace("b", "a"));
        read("b", NEW, NEW_ID);
        waitAMinute();
        apply(desk(third).replace("b", NEW_ID));
        assertTrue(ProbeUse.hasSuccessor(logbook, "a"));
    }

    @Test
    void removingOrIgnoringAMonitoredProbeWarnsAboutItsSensor() {
        connect("b", OLD);
        waitAMinute();
        apply(desk(OLD).add("b", false));
        assertWarnsAboutFreezer(desk(OLD).remove().text());
        assertWarnsAboutFreezer(desk(OLD).takeBack().text());
        connect("a", OLD);
        assertWarnsAboutFreezer(apply(desk(OLD).ignore("a")));
        apply(desk(OLD).restore(ProbeState.IGNORED));
        assertTrue(ProbeUse.of(logbook, OLD).isReadBy("b"));
    }

    @Test
    void probeRemovedOrReplacedBySetupIsNotOfferedAsNew() {
        connect("a", OLD);
        assertEquals(List.of(ProbeState.REMOVED), offered());
        waitAMinute();
        read("a", NEW, "a-2");
        apply(new CatalogDesk(Catalog.of(logbook), Set.of("a-2")).name("a-2", "Freezer"));
        assertEquals(List.of(ProbeState.REPLACED), offered());
        assertEquals(List.of(), offers().replaceable());
        apply(desk(OLD).ignore("a"));
        assertEquals(List.of(ProbeState.IGNORED), offered());
    }

    @Test
    void sensorWhoseBrokenProbeWasRemovedCanStillGetAReplacement() {
        connect("b", OLD, NEW);
        waitAMinute();
        apply(desk(OLD).add("b", false));
        apply(desk(OLD).remove());
        apply(desk(NEW).replace("b", "a"));
        assertEquals("Freezer", Catalog.of(logbook).name(NEW_ID));
    }

    @Test
    void replacingOneOfASensorsTwoSilentProbesLeavesTheOtherReplaceable() {
        read("a", "28-0000075d1a03", "a-2");
        apply(new CatalogDesk(Catalog.of(logbook), Set.of("a-2")).name("a-2", "Freezer"));
        logbook.append("", Edit.put(SensorOrigins.MEMO, "a", Map.of("twin", "true")));
        connect("b", NEW);
        waitAMinute();
        apply(desk(NEW).replace("b", "a"));
        read("b", NEW, NEW_ID);
        assertEquals(List.of("a-2"), offers().replaceable().stream().map(ProbeClaim::id).toList());
    }

    @Test
    void undoingAnAdditionUnderAWildcardRuleHidesTheSensor() {
        connect("b", NEW);
        apply(desk(NEW).add("b", true));
        read("b", NEW, NEW_ID);
        apply(new ProbeDesk(offers(), id -> true, NEW).takeBack());
        assertTrue(Catalog.of(logbook).isHidden(NEW_ID));
        assertEquals(List.of(ProbeState.NEW), offered());

        assertThrows(IllegalArgumentException.class, () -> desk(NEW).add("a", true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void probeThatIsAddedAgainAfterAnUndoLeavesItsEarlierReadingsHidden(boolean asNew) {
        addAndRead();
        apply(desk(NEW).takeBack());
        apply(desk(NEW).add("b", asNew));
        assertEquals(NEW_ID + "-2", ProbeUse.of(logbook, NEW).id());
        assertTrue(Catalog.of(logbook).isHidden(NEW_ID));
    }

    @Test
    void probeThatIsAddedAgainBeforeItsFirstReadingKeepsItsIdAndIsShown() {
        connect("b", NEW);
        apply(desk(NEW).add("b", true));
        apply(desk(NEW).takeBack());
        apply(desk(NEW).add("b", true));
        assertEquals(NEW_ID, ProbeUse.of(logbook, NEW).id());
        assertFalse(Catalog.of(logbook).isHidden(NEW_ID));
    }

    @ParameterizedTest
    @CsvSource({"undo, ''", "add, ''", "add as new, -2", "replace, -2"})
    void removedProbeKeepsItsIdUnlessItNowMeasuresSomethingElse(String request, String suffix) {
        addAndRead();
        apply(desk(NEW).remove());
        waitAMinute();
        apply(switch (request) {
            case "undo" -> desk(NEW).restore(ProbeState.REMOVED);
            case "replace" -> desk(NEW).replace("b", "a");
            default -> desk(NEW).add("b", request.equals("add as new"));
        });
        assertTrue(ProbeUse.of(logbook, NEW).isReadBy("b"));
        assertEquals(NEW_ID + suffix, ProbeUse.of(logbook, NEW).id());
    }

    private void addAndRead() {
        connect("b", NEW);
        apply(desk(NEW).add("b", true));
        read("b", NEW, NEW_ID);
    }

    @Test
    void reusedProbeGetsANewIdAndItsOldIdKeepsTheOldSensorName() {
        read("b", NEW, NEW_ID);
        apply(new CatalogDesk(Catalog.of(logbook), Set.of(NEW_ID)).name(NEW_ID, "Fridge"));
        connect("b", NEW);
        waitAMinute();
        apply(desk(NEW).replace("b", "a"));
        assertEquals("Fridge", Catalog.of(logbook).name(NEW_ID));
        assertEquals("Freezer", Catalog.of(logbook).name(ProbeUse.of(logbook, NEW).id()));
    }

    @Test
    void sensorStaysReplaceableIfASimultaneousRequestTookItsNewProbe() {
        read("a", "28-0000075d1a03", "a-2");
        connect("b", NEW);
        waitAMinute();
        List.of(desk(NEW).replace("b", "a"), desk(NEW).replace("b", "a-2")).forEach(this::apply);
        assertEquals(List.of("a"), offers().replaceable().stream().map(ProbeClaim::id).toList());
    }

    @Test
    void retiredProbeIsListedAsRetiredAndIsNotReplaceable() {
        logbook.append("owner", Edit.put(Hiding.KIND, "a", Map.of(RetiredProbes.RETIRED, "true")));
        connect("b", OLD);
        waitAMinute();
        assertEquals(List.of(ProbeState.RETIRED), offered());
        assertEquals(List.of(), offers().replaceable());
        assertWarnsAboutFreezer(desk(OLD).add("b", false).text());
    }

    @Test
    void flappingProbeWritesFewLogbookEventsAndDoesNotDelayANewProbe() {
        ConnectedProbes connected = new ConnectedProbes(logbook);
        for (int scan = 0; scan < 700; scan++) {
            connected.publish(scan % 2 == 0 ? List.of(OLD) : List.of(), scan * 5_000L);
        }
        List<LogbookEvent> events = new ArrayList<>();
        logbooks.settle();
        logbook.history(events::add);
        assertEquals(23, events.stream().filter(event -> event.kind().equals(ConnectedProbes.KIND)).count());
        connected.publish(List.of(NEW), 700 * 5_000L);
        assertEquals(List.of(OLD, NEW), ConnectedProbes.of(logbook, "a"));
    }

    private static void assertWarnsAboutFreezer(String response) {
        assertTrue(response.lines().anyMatch(line -> line.startsWith("Warning: ") && line.contains("Freezer")), response);
    }

    private void waitAMinute() {
        now += 60_000;
    }

    private void connect(String host, String... serials) {
        new ConnectedProbes(logbooks.host(host)).publish(List.of(serials), now);
        logbooks.settle();
    }

    /** Lets the host claim the id for the probe, and record a reading. */
    private void read(String host, String serial, String id) {
        FirstChoices choices = new FirstChoices();
        choices.follow(new OwnProbes(logbooks.host(host), Set.of(), () -> now));
        choices.idOf(new OwnProbes.Probe(serial, id, id, true, false), true);
        logbooks.settle();
        values.put(id, new SensorTable.Last(id, 1, "", List.of(), "", new Pace(now, 15_000)));
    }

    private ProbeOffers offers() {
        return new ProbeOffers(logbook, Catalog.of(logbook), List.copyOf(values.values()), List.of("a", "b"), Instant.ofEpochMilli(now));
    }

    private List<ProbeState> offered() {
        return offers().offered().stream().map(ProbeOffers.Probe::state).toList();
    }

    private ProbeDesk desk(String serial) {
        return new ProbeDesk(offers(), id -> Catalog.of(logbook).name(id).equals("Freezer"), serial);
    }

    private String apply(CatalogDesk.Decision decision) {
        decision.edits().forEach(edit -> logbook.append("owner", edit));
        logbooks.settle();
        return decision.text();
    }
}
