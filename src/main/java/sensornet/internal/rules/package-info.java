/** The rules that are suggested for a sensor. Start with {@link sensornet.internal.rules.RuleSuggestion}. */
package sensornet.internal.rules;
