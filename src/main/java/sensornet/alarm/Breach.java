package sensornet.alarm;

/**
 * One probe that is bad now.
 *
 * @param isDue whether that has lasted long enough to ring
 */
record Breach(WatchedSeries series, Judge judge, Excursion excursion, boolean isDue) {
    Rule rule() {
        return judge.rule;
    }

    /** The last bad one. */
    double value() {
        return excursion.last().value();
    }

    /** For a trouble that began at that steady time. */
    Alarm alarm(long since, Assessment result) {
        Sample first = excursion.first();
        Wording own = Wording.of(series.subject())
                .then(Sentences.breach(rule(), value(), excursion.isIntermittent(), series.newest().value(), series.measuredAt(),
                        result.scale))
                .then(" since " + result.clock(since) + Sentences.trend(rule(), series.changePerHour(), result.scale));
        Wording text = (series.isCovered(result.now) ? own.inThePast() : own).then(PairMessageText.otherValues(series, result));
        return result.alarm(rule().source(series.owner.id, ""), result.book.identity(rule()) + " " + first.time() + " " + first.sequence(),
                since, evidence(since), text);
    }

    /** The thaw of a pair may have begun at the other probe. */
    private Alarm.Evidence evidence(long since) {
        Alarm.Evidence own = excursion.evidence();
        long from = series.owner.sensor().isPair() ? Math.min(own.from(), series.toSensorTime(since)) : own.from();
        return new Alarm.Evidence(own.value(), own.worst(), from, own.newest());
    }
}
