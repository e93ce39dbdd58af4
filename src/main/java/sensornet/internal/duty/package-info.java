/** No duty stays with a host that does not do it: when the next member acts, and what the group knows of hosts that half work. Pure. */
package sensornet.internal.duty;
