/**
 * What a value means: from a title to a quantity, and from a column of the record to its label, unit and kind. Start with
 * {@link sensornet.internal.quantity.ColumnMeaning}.
 */
package sensornet.internal.quantity;
