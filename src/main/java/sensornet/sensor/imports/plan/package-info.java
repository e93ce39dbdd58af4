/**
 * Works out what the columns of an imported table mean, and converts its rows to readings. Start with
 * {@link FilePlanner}.
 *
 * <p>A file is read at least twice. The first pass surveys each column, whose role is then inferred from the form of its cells, its unit
 * and its title. The last pass converts the rows. An ambiguity that the file cannot resolve becomes an {@link OpenQuestion} for the user.
 */
package sensornet.sensor.imports.plan;
