/**
 * Stores group-wide choices: the temperature unit and site title, the ids of probes, and the columns and ids chosen when a sensor's first
 * message was ambiguous. They are kept in the logbook, so that they survive a restart and apply on every host. Start with
 * {@link FirstChoices}.
 */
package sensornet.domain.choice;
