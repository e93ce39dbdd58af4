package sensornet.monitor.alarm.rule;

/** A suggested alarm rule for a sensor. {@code rule} is null if none can be suggested, and {@code text} explains the result. */
public record RuleSuggestion(String sensor, String name, String rule, String text) {
}
