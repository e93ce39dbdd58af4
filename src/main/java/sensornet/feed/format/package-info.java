/** Exports readings as rows and tables for other programs. Start with {@link sensornet.monitor.export.TableExport}. */
package sensornet.feed.format;
