package sensornet.domain.choice;

/**
 * Collects evidence that two sources, which report in turns, are two probes. One probe that is heard in two ways gives a single series, so
 * the sources differ no more than each changes between its own turns. Two probes stay apart, round after round.
 *
 * @param one the first source's value in the last round, and {@code other} the second's
 * @param roundsApart how many rounds in a row the values were further apart than both had moved
 * @param roundsFarApart how many rounds in a row they were further apart than a thermometer's noise can explain
 */
public record ValueGap(double one, double other, int roundsApart, int roundsFarApart) {
    public static final ValueGap NONE = new ValueGap(Double.NaN, Double.NaN, 0, 0);

    /** Noise puts one probe's values apart in at most one round of four, so a run of this length takes centuries. */
    private static final int ROUNDS_APART = 16;
    private static final int ROUNDS_FAR_APART = 3;
    private static final double FAR_DEGREES = 2;

    public ValueGap next(double nextOne, double nextOther, boolean isTemperature) {
        double gap = Math.abs(nextOne - nextOther);
        double movement = Math.abs(nextOne - one) + Math.abs(nextOther - other);
        boolean isApart = gap > movement;
        boolean isFarApart = isTemperature && gap > FAR_DEGREES + 2 * movement;
        return new ValueGap(nextOne, nextOther, isApart ? roundsApart + 1 : 0, isFarApart ? roundsFarApart + 1 : 0);
    }

    public boolean provesTwoProbes() {
        return isWide() || roundsApart >= ROUNDS_APART;
    }

    boolean isWide() {
        return roundsFarApart >= ROUNDS_FAR_APART;
    }
}
