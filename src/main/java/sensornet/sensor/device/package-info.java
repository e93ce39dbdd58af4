/**
 * Reads the sensors that the Linux kernel exposes in sysfs: the sources {@code iio} and {@code hwmon}. Start with
 * {@link sensornet.sensor.device.DeviceSources}.
 *
 * <p>A device's number in sysfs can change at each boot, so sensor ids are based on its other attributes.
 */
package sensornet.sensor.device;
