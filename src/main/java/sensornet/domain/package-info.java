/**
 * Defines what readings mean: their quantities, intervals, calibrations and health. The sensors and the monitor share these classes, so
 * that their results agree. Start with {@link sensornet.domain.quantity.ColumnMeaning}.
 */
package sensornet.domain;
