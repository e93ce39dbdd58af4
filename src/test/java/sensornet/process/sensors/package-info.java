/** Tests how real peers get readings from probes, programs and network devices. */
package sensornet.process.sensors;
