package sensornet.internal.rules;

/**
 * A suggested alarm rule for a sensor.
 *
 * @param rule the rule's text, or null if no rule can be suggested
 * @param text the explanation shown to the user
 */
public record RuleSuggestion(String sensor, String name, String rule, String text) {
}
