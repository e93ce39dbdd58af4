/** Tests how peers are packaged, installed, set up and started. */
package sensornet.process.setup;
