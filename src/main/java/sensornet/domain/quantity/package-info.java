/**
 * Interprets values: infers a quantity from a column's title, and gives each stored column its label, unit and kind. Start with
 * {@link ColumnMeaning}.
 *
 * <p>All inputs and outputs share these classes, so that they interpret a column the same way. The package does no I/O.
 */
package sensornet.domain.quantity;
