package sensornet.monitor.alarm;

import java.util.stream.Stream;
import sensornet.monitor.alarm.book.AlarmKey;
import sensornet.monitor.alarm.book.LogbookEntry;
import sensornet.monitor.alarm.rule.Alarm;
import sensornet.monitor.alarm.rule.Now;

/** Delays the messages of a sensor that has just recovered, so that a value near its limit does not send one at every crossing. */
final class Flapping {
    private final Assessment result;

    Flapping(Assessment result) {
        this.result = result;
    }

    /** Returns the steady time until which a new alarm is held back. */
    long heldUntil(Alarm alarm) {
        return recoveries(result.key(alarm)).filter(last -> !isMuchWorse(alarm.evidence(), last.value()))
                .mapToLong(last -> last.at(result.now) - Alarm.longField(last.event(), "open") + Alarm.FLAPPING_MS)
                .max().orElse(Now.LONG_AGO);
    }

    /**
     * Returns the steady time until which the alarm for an excursion that is already over is held back. The delay applies only if the
     * excursion began soon after the previous alarm ended, going by the readings' timestamps, and is not much worse.
     */
    long lateHeldUntil(Alarm.Source source, Alarm.Evidence evidence) {
        return endOfDelay(recoveries(AlarmKey.of(source, result.names))
                .filter(last -> isSoonAfter(evidence.from(), last.value().evidence().newest().time()))
                .filter(last -> !isMuchWorse(evidence, last.value())));
    }

    /** Returns the steady time until which another all-clear for this key is held back. */
    long allClearHeldUntil(AlarmKey key) {
        return endOfDelay(recoveries(key));
    }

    static boolean isSoonAfter(long time, long before) {
        return time >= before && time - before <= Alarm.FLAPPING_MS;
    }

    private long endOfDelay(Stream<LogbookEntry<Alarm>> recoveries) {
        return recoveries.mapToLong(last -> last.at(result.now) + Alarm.FLAPPING_MS).max().orElse(Now.LONG_AGO);
    }

    private boolean isMuchWorse(Alarm.Evidence evidence, Alarm before) {
        return result.book.ruleOf(before.source())
                .filter(rule -> rule.isWorseBy(1, evidence.worst(), before.evidence().worst())).isPresent();
    }

    private Stream<LogbookEntry<Alarm>> recoveries(AlarmKey key) {
        return result.cleared(key).filter(last -> last.event().field("recovered").equals("true"));
    }
}
