/**
 * Manages sensor metadata (names, places, hidden sensors, notes and excluded periods) and derived quantities such as the dew point. The
 * metadata is stored in the logbook and applied at query time, so recorded rows never change. Start with {@link Catalog}.
 */
package sensornet.monitor.catalog;
