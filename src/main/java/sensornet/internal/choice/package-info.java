/**
 * What the group has chosen: its unit and title, and the columns and ids where a sensor's first message left a choice. Start with
 * {@link sensornet.internal.choice.FirstChoices}.
 */
package sensornet.internal.choice;
