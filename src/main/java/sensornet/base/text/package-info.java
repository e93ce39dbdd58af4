/** What users type: sensor patterns, names, comments and commands, and the word that a typing error meant. No API. */
package sensornet.base.text;
