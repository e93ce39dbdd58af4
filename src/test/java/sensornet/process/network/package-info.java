/** Tests real peers on networks that split, change or carry hostile traffic, with and without TLS. */
package sensornet.process.network;
