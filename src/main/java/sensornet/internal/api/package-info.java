/** How commands ask a peer: one client, and its answers as records. They read the answers of every release. */
package sensornet.internal.api;
