package sensornet.bridge.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sensornet.base.json.JsonReader;
import sensornet.bridge.common.TargetFailure;
import sensornet.feed.TestRecord;
import sensornet.monitor.alarm.rule.Selector;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.Hiding;

class StateTopicsTest {
    private static final Topics TOPICS = new Topics("t");
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final long YEAR = 365 * 24 * HOUR;

    private final List<Publication> sent = new ArrayList<>();
    private long now = Instant.parse("2026-06-01T00:00:00Z").toEpochMilli();
    private StateTopics states = bridge(List.of());

    private StateTopics bridge(List<SensorState> retained) {
        StateTopics fresh = new StateTopics(TOPICS, new HomeAssistant(TOPICS), retained, () -> now);
        fresh.caughtUp(true);
        return fresh;
    }

    private void takeOver() {
        states = bridge(List.of(SensorState.parse(last("t/state/s"))));
    }

    /** After a wait, a reading comes whose time is so far from now. */
    private void reading(long wait, long offset, String temperature, String humidity) throws TargetFailure {
        now += wait;
        states.offer(TestRecord.reading("1", Instant.ofEpochMilli(now + offset).toString(), "s", temperature, humidity, ""),
                sent::add);
        states.publish(false, sent::add);
    }

    private List<Publication> on(String ending) {
        return sent.stream().filter(each -> each.topic().endsWith(ending)).toList();
    }

    private Publication last(String ending) {
        return on(ending).get(on(ending).size() - 1);
    }

    private static Object member(Publication message, String name) {
        return ((Map<?, ?>) JsonReader.read(message.payload())).get(name);
    }

    private List<Object> all(String ending, String name) {
        return on(ending).stream().map(each -> member(each, name)).toList();
    }

    private Object expiry() {
        return member(last("temperature_c/config"), "expire_after");
    }

    private void steady(int readings, long interval) throws TargetFailure {
        for (int i = 0; i < readings; i++) {
            reading(interval, 0, "1", "");
        }
    }

    @Test
    void homeAssistantDiscoveryIsUpdatedWhenASensorIsRenamedOrHidden() throws TargetFailure {
        Catalog[] catalog = {Catalog.EMPTY};
        states = new StateTopics(TOPICS, new HomeAssistant(TOPICS, () -> catalog[0], id -> false), List.of(), () -> now);
        states.caughtUp(true);
        reading(0, 0, "1", "");
        Publication first = last("/config");
        catalog[0] = new Catalog(Map.of("s", "Freezer 1"), List.of(), List.of());
        states.publish(false, sent::add);
        assertEquals(first.topic(), last("/config").topic());
        assertEquals("Freezer 1", ((Map<?, ?>) member(last("/config"), "device")).get("name"));

        Map<String, String> twoIds = new LinkedHashMap<>(Map.of("s", "Freezer 1"));
        twoIds.put("next", "Freezer 1");
        catalog[0] = new Catalog(twoIds, List.of(), List.of());
        states.offer(TestRecord.reading("2", Instant.ofEpochMilli(now += MINUTE).toString(), "next", "7", "", ""), sent::add);
        states.publish(false, sent::add);
        assertEquals(7L, member(last("t/current/s/temperature_c"), "temperature_c"), "the entity outlasts the radio id");

        catalog[0] = new Catalog(twoIds, List.of(new Hiding(new Selector("Freezer*"), false, "", 0)), List.of());
        reading(MINUTE, 0, "2", "");
        assertEquals("", last(first.topic()).payload());
    }

    @Test
    void quantitiesFromSeparateReadingsAreCombinedInOneStateMessage() throws TargetFailure {
        reading(0, 0, "20.50", "");
        reading(10, -20, "", "40");
        assertEquals("{\"sequence\":1,\"timestamp\":\"2026-06-01T00:00:00Z\",\"sensor_id\":\"s\",\"temperature_c\":20.50,"
                + "\"humidity_pct\":40,\"pressure_hpa\":null}", last("state/s").payload());
        assertEquals(1, on("current/s/temperature_c").size(), "a humidity is no sign of life of the temperature");
    }

    @Test
    void staleQuantityIsDroppedFromTheStateAndNotRestoredByAnOldReading() throws TargetFailure {
        for (int i = 0; i < 5; i++) {
            reading(MINUTE, 0, "1", "40");
        }
        steady(6, MINUTE);
        assertNull(member(last("state/s"), "humidity_pct"));
        takeOver();
        reading(0, -HOUR, "", "30");
        assertTrue(states.isPublished());
        assertEquals(5, on("current/s/humidity_pct").size());
    }

    @Test
    void afterAFutureDatedReadingACurrentReadingIsPublishedButAYearOldOneIsNot() throws TargetFailure {
        steady(5, MINUTE);
        reading(MINUTE, YEAR, "2", "");
        takeOver();
        reading(MINUTE, -YEAR, "3", "");
        reading(MINUTE, 0, "4", "");
        assertEquals(List.of(1L, 1L, 1L, 1L, 1L, 2L, 4L), all("state/s", "temperature_c"));
        assertEquals(Instant.ofEpochMilli(now).toString(), member(last("state/s"), "timestamp"));
        assertEquals(300L, expiry());
    }

    @Test
    void publishingResumesWithTheSecondReadingAfterASensorClockIsSetBack() throws TargetFailure {
        reading(0, 0, "0", "");
        for (int i = 1; i <= 4; i++) {
            reading(MINUTE, -YEAR, "" + i, "");
        }
        assertEquals(List.of(0L, 2L, 3L, 4L), all("current/s/temperature_c", "temperature_c"));
        assertEquals(Instant.ofEpochMilli(now - YEAR).toString(), member(last("state/s"), "timestamp"));
    }

    @Test
    void importOfOldReadingsPublishesOneStateAndNoCurrentValue() throws TargetFailure {
        for (int i = 1; i <= 500; i++) {
            reading(100, -YEAR + i * HOUR, "" + i, "");
        }
        now += 5_000;
        states.publish(false, sent::add);
        assertEquals(List.of(500L), all("state/s", "temperature_c"));
        assertEquals(List.of(), on("current/s/temperature_c"));
    }

    @Test
    void messageExpiryOutlastsThePauseBetweenReadingBurstsEvenAfterABridgeFailover() throws TargetFailure {
        for (int burst = 0; burst < 200; burst++) {
            steady(1, 10 * MINUTE);
            steady(10, 1_000);
            if (burst % 150 == 3) {
                takeOver();
            }
        }
        assertEquals(List.of(86_400L, 3_600L), all("temperature_c/config", "expire_after").stream().distinct().toList());
        assertEquals(3_600, last("current/s/temperature_c").expirySeconds());
    }

    @Test
    void homeAssistantExpiryAdaptsToTheReadingIntervalButIgnoresASingleOutage() throws TargetFailure {
        steady(120, MINUTE);
        steady(1, 24 * HOUR);
        steady(120, MINUTE);
        assertEquals(List.of(86_400L, 300L), all("temperature_c/config", "expire_after"));
        steady(3, HOUR);
        assertEquals(4 * 3_600L, expiry());
        steady(2 * 24 * 60, MINUTE);
        assertEquals(300L, expiry());
    }

    @Test
    void corruptRetainedStateIsIgnoredOrYieldsValidJson() throws TargetFailure {
        reading(0, 0, "20.5", "40");
        Publication whole = last("state/s");
        Random random = new Random(1);
        int ignored = 0;
        for (int i = 0; i < 2_000; i++) {
            String memo = whole.properties().get("temperature_c");
            SensorState state = SensorState.parse(new Publication(whole.topic(), i % 2 == 0 ? damage(whole.payload(), random)
                    : whole.payload(), true, Map.of("temperature_c", i % 2 == 0 ? memo : damage(memo, random))));
            if (state == null) {
                ignored++;
            } else {
                assertTrue(JsonReader.read(state.message(TOPICS, now).payload()) instanceof Map);
            }
        }
        assertTrue(ignored > 500 && ignored < 2_000, "ignored: " + ignored);
    }

    private static String damage(String text, Random random) {
        int at = random.nextInt(text.length());
        return text.substring(0, at) + "\"{}:,-9 x\\".charAt(random.nextInt(10)) + text.substring(at + random.nextInt(2));
    }

    @Test
    void stateOfAnHourOldReadingIsDeferredButPublishedAfterAMinuteDespiteAnotherOldReading() throws TargetFailure {
        reading(0, -HOUR, "1", "");
        assertEquals(List.of(), on("t/state/s"));
        reading(MINUTE, -HOUR, "2", "");
        assertEquals(1, on("t/state/s").size());
    }
}
