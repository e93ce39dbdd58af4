/**
 * Evaluates alarm rules and keeps the state of alarms. Start with {@link AlarmWatcher}. The engine runs on one thread: it
 * takes readings, logbook events and the time as input, and produces logbook edits. Every member runs it, so that any member can take over.
 * Each part uses only the parts listed after it ("Alarm engine" in docs/internals/architecture.md lists all classes):
 *
 * <ul>
 * <li>entry: evaluation steps and user requests ({@code AlarmWatcher}, {@code AlarmDesk})
 * <li>life: raising, reminding and clearing ({@code Decisions})
 * <li>hosts and silence, then values: checks for outages and excursions ({@code SilenceCheck}, {@code ValueCheck})
 * <li>series: the monitored readings ({@code WatchList})
 * <li>book: alarm state in the logbook ({@code AlarmBook})
 * <li>judge: evaluation of one rule on one series ({@code Judge})
 * <li>rules and terms: types for rules, alarms and messages ({@code Rule}, {@code Alarm}, {@code Notice})
 * </ul>
 */
package sensornet.monitor.alarm;
