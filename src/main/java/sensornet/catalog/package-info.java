/**
 * What people have said about sensors: names, hidden sensors, notes and excluded stretches, and the quantities that are derived from
 * measured ones. All of it is kept in the logbook and applied when reading. No row ever changes. Start with
 * {@link sensornet.catalog.Catalog}.
 */
package sensornet.catalog;
