/** What a peer tells a bridge of an undo. No API. */
package sensornet.internal.revision;
