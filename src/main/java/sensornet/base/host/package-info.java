/** What a peer has to know of the system that runs it. */
package sensornet.base.host;
