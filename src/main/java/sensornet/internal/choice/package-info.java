/** What was chosen for a sensor when its first message left a choice. No API. */
package sensornet.internal.choice;
