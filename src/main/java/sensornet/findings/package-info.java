/** Turns the state of channels, members and sensors into findings. It gives no verdict. */
package sensornet.findings;
