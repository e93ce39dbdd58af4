/** What a peer has to know of the system that runs it. No API. */
package sensornet.base.host;
