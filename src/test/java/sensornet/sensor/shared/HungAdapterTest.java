package sensornet.sensor.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Another host hears the freezer's thermometer in each minute. */
class HungAdapterTest {
    private static final long MINUTE = 60_000;
    private static final String FREEZER = "ble-d00000000001";
    private static final String HALL = "ble-d00000000002";

    private final OwnClaims claims = new OwnClaims();
    private long now;

    /** Returns the thermometers that point to a hung adapter, after this host has heard those ids for so many minutes. */
    private List<String> hear(int minutes, String... ids) {
        for (int minute = 0; minute < minutes; minute++) {
            now += MINUTE;
            List.of(ids).forEach(id -> claims.heard("bluetooth", id, "0", now));
            claims.heardElsewhere(FREEZER, 2, now);
        }
        return claims.unheardThermometers(now);
    }

    @Test
    void adapterIsReportedAfterTenSilentMinutesUntilAnyThermometerIsReceived() {
        hear(3, FREEZER, HALL);
        assertEquals(List.of(), hear(9));
        assertEquals(List.of(FREEZER), hear(1));
        assertEquals(List.of(), hear(1, HALL));
    }

    @Test
    void adapterThatHangsAgainAfterRecoveringIsReportedAgain() {
        hear(60, FREEZER);
        hear(24 * 60);
        hear(20, FREEZER);
        assertEquals(List.of(FREEZER), hear(13));
    }

    @Test
    void adapterThatStillReceivesAnotherThermometerIsNotReported() {
        hear(60, FREEZER, HALL);
        assertEquals(List.of(), hear(60, HALL));
    }

    @Test
    void losingAThermometerWithIntermittentReceptionIsNotReportedAsAHang() {
        for (int round = 0; round < 50; round++) {
            hear(2, FREEZER);
            hear(2);
        }
        assertEquals(List.of(), hear(60));
    }

    @Test
    void adapterIsNotReportedAsHungIfNoOtherHostReceivesTheThermometerEither() {
        hear(60, FREEZER);
        hear(13);
        assertEquals(List.of(), claims.unheardThermometers(now + 10 * MINUTE));
    }
}
