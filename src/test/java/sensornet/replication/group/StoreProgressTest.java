package sensornet.replication.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StoreProgressTest {
    @Test
    void theJournalEndsOnDiskWhereTheLastFinishedAppendEnds() {
        StoreProgress disk = new StoreProgress(5);
        disk.appended(disk.begun(0), 7);
        disk.appended(disk.begun(0), 9);
        assertEquals(5, disk.durableLast());
        disk.onStored(1, 10);
        assertEquals(7, disk.durableLast());
    }

    @Test
    void aDiskWithoutWorkDoesNotStandStill() {
        StoreProgress disk = new StoreProgress(0);
        assertEquals(0, disk.standsStillFor(1_000));
        disk.begun(1_000);
        disk.begun(1_400);
        assertEquals(500, disk.standsStillFor(1_500), "more work does not hide it");
        disk.onStored(2, 1_500);
        assertEquals(0, disk.standsStillFor(9_000));
    }
}
