package sensornet.alarm;

/**
 * One alarm rule, as {@link RuleParser} reads it.
 *
 * @param text the rule as it was written, with single blanks
 * @param quantity a column's name; {@link #ANY} for a rule about a host, or about the silence of a whole sensor
 * @param forMs how long the condition must hold
 * @param during null: at all times
 * @param channel null: all channels
 */
public record Rule(String text, Selector subject, String quantity, Condition condition, long forMs, DailyWindow during, String channel) {
    /** Stands for any quantity of a sensor. */
    public static final String ANY = "";
    public static final String TEMPERATURE = "temperature_c";
    private static final long LONGEST_CLEARING_MS = 5 * 60_000;

    public boolean isAboutHosts() {
        return condition instanceof Condition.Missing;
    }

    /** How long readings must be good before an alarm clears. A change, a reading or a host that is back clears at once. */
    long clearingMs() {
        return condition instanceof Condition.Limits ? Math.min(forMs, LONGEST_CLEARING_MS) : 0;
    }

    /** Whether both say the same, however they are spelled. */
    public boolean means(Rule other) {
        return subject.text().equals(other.subject.text())
                && equals(new Rule(text, subject, other.quantity, other.condition, other.forMs, other.during, other.channel));
    }

    Rule withBearer(String id) {
        return new Rule(text, new Selector(subject.text(), id), quantity, condition, forMs, during, channel);
    }
}
