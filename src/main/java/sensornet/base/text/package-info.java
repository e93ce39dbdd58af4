/** What users type: sensor patterns, names, durations, moments and zones, and the word that a typing error meant. Pure. */
package sensornet.base.text;
