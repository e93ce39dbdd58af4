/**
 * Builds the CSV or XLSX table of {@code peer export}, with one row per timestamp or interval. Start with
 * {@link TableExport}.
 *
 * <p>Rows are streamed from one cursor per sensor ({@link SensorRows}), so the table need not fit in memory. The
 * request is validated before any output is written.
 */
package sensornet.monitor.export;
